import {
  BatchReader,
  decodeEntry,
  isMarker,
  MessageId,
  type MessageMetadata,
  type SingleMessageMetadata,
  type TopicName,
  toBigInt,
} from "@pulsewire/protocol";
import { asBuffer, checkDecodedSize } from "@pulsewire/protocol/internal";
import { decompressEntry } from "../storage/decompress-entry.ts";
import type { Entry } from "../storage/entry.ts";
import type { InspectedMessage } from "./inspected-message.ts";

/** Approximate heap size of one inspected message. */
const MESSAGE_BYTES = 1024;

/** Per-message fields in a batch. */
type MessageFields = Pick<
  SingleMessageMetadata,
  | "properties"
  | "partitionKey"
  | "partitionKeyB64Encoded"
  | "orderingKey"
  | "eventTime"
  | "sequenceId"
  | "nullValue"
  | "nullPartitionKey"
>;

/** Decodes an entry's messages. Skips markers and returns an encrypted batch as a single message. */
export async function decodeMessages(topic: TopicName, entry: Entry): Promise<InspectedMessage[]> {
  const { metadata, payload } = decodeEntry(entry.bytes);
  if (isMarker(metadata)) return [];
  const isEncrypted = (metadata.encryptionKeys?.length ?? 0) > 0;
  const isChunk = (metadata.numChunksFromMsg ?? 1) > 1;
  // Compression happens before chunking and encryption, so neither can be decompressed here.
  const readable = isEncrypted || isChunk ? payload : asBuffer(await decompressEntry(metadata, payload));
  const size = metadata.numMessagesInBatch;
  if (size === undefined || isEncrypted) {
    return [toMessage(topic, entry, metadata, metadata, readable, { isEncrypted, batchIndex: -1, batchSize: 0 })];
  }
  const messages: InspectedMessage[] = [];
  const batch = new BatchReader(readable, size);
  checkDecodedSize("the batch", size * MESSAGE_BYTES);
  for (let single = batch.next(); single !== undefined; single = batch.next()) {
    if (single.compactedOut === true) continue;
    const place = { isEncrypted, batchIndex: batch.index, batchSize: size };
    messages.push(toMessage(topic, entry, metadata, single, batch.payload(), place));
  }
  return messages;
}

function toMessage(
  topic: TopicName,
  { position: { ledgerId, entryId } }: Entry,
  entryMetadata: MessageMetadata,
  fields: MessageFields,
  payload: Buffer,
  { isEncrypted, batchIndex, batchSize }: { isEncrypted: boolean; batchIndex: number; batchSize: number },
): InspectedMessage {
  const name = topic.toString();
  const { partitionKey, orderingKey, eventTime } = fields;
  const { deliverAtTime } = entryMetadata;
  return {
    messageId: new MessageId(ledgerId, entryId, topic.partitionIndex, batchIndex, batchSize, undefined, name),
    topic: name,
    payload,
    get text() {
      return payload.toString("utf8");
    },
    hasValue: fields.nullValue !== true,
    key: fields.nullPartitionKey === true ? undefined : partitionKey,
    keyBytes: keyBytesOf(fields),
    orderingKey: orderingKey === undefined ? undefined : asBuffer(orderingKey),
    properties: Object.fromEntries((fields.properties ?? []).map(({ key, value }) => [key, value])),
    producerName: entryMetadata.producerName,
    sequenceId: toBigInt(fields.sequenceId ?? entryMetadata.sequenceId),
    publishTimeMs: Number(entryMetadata.publishTime),
    eventTimeMs: isGiven(eventTime) ? Number(eventTime) : undefined,
    deliverAtMs: isGiven(deliverAtTime) ? Number(deliverAtTime) : undefined,
    isEncrypted,
    entryMetadata,
  };
}

function keyBytesOf({ partitionKey, partitionKeyB64Encoded, nullPartitionKey }: MessageFields): Buffer | undefined {
  if (partitionKey === undefined || nullPartitionKey === true) return undefined;
  return Buffer.from(partitionKey, partitionKeyB64Encoded === true ? "base64" : "utf8");
}

/** Some clients send 0 for an unset timestamp. */
function isGiven(time: number | bigint | undefined): time is number | bigint {
  return time !== undefined && BigInt(time) !== 0n;
}
