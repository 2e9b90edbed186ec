import { randomBytes } from "node:crypto";
import { MessageId, type ReaderStartId } from "@pulsewire/client";
import {
  type EndpointTopic,
  endpointTopicName,
  MAX_RECEIVER_QUEUE_SIZE,
  parseReaderParameters,
} from "@pulsewire/protocol/websocket";
import { MAX_DECOMPRESSED_BYTES } from "../delivery/message-limits.ts";
import type { OpenHandlerOptions } from "./open-handler.ts";
import { ReaderHandler } from "./reader-handler.ts";

/** Makes the reader of a session, with the parameters and defaults of Pulsar's service. */
export async function openReader(
  endpoint: EndpointTopic,
  { client, query, cryptoKeyReader, signal }: OpenHandlerOptions,
): Promise<ReaderHandler> {
  const {
    receiverQueueSize = MAX_RECEIVER_QUEUE_SIZE,
    readerName,
    messageId,
    cryptoFailureAction,
  } = parseReaderParameters(query);
  const size = Math.min(Math.max(receiverQueueSize, 1), MAX_RECEIVER_QUEUE_SIZE);
  // As the client would name it, but known here.
  const subscriptionName = `reader-${randomBytes(5).toString("hex")}`;
  const options = {
    maxDecompressedSizeBytes: MAX_DECOMPRESSED_BYTES,
    subscriptionName,
    topic: endpointTopicName(endpoint),
    startMessageId: toStart(messageId),
    receiverQueueSize: size,
    readerName: readerName === "" ? undefined : readerName,
    cryptoKeyReader,
    cryptoFailureAction,
  };
  return new ReaderHandler(await client.createReader(options, { signal }), subscriptionName, size);
}

/** @throws ProtocolError INVALID_MESSAGE_ID */
function toStart(messageId = ""): ReaderStartId {
  if (messageId === "" || messageId === "latest") return "latest";
  return messageId === "earliest" ? "earliest" : MessageId.fromBase64(messageId.replaceAll(" ", "+"));
}
