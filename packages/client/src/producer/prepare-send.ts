import type { Int64 } from "@pulsewire/protocol";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { InvalidMessageError } from "../errors.ts";
import { type HiddenMessageFields, UNBATCHED } from "../hidden-options/sending.ts";
import { COPY_PROPERTY } from "../message-identity.ts";
import { type SendDiagnostics, sendEnd, sendStart } from "../monitoring/channels.ts";
import type { ProducerMessage } from "../producer-message.ts";
import { SCHEMA_PROPERTY } from "../schema/schema-property.ts";
import { SEND_COST_BYTES } from "./heap-costs.ts";
import { batchNameOf, type MessageBatcher } from "./message-batcher.ts";
import { createOutgoingMessage, type OutgoingMessage, setIdentity, type ValueEncoder } from "./outgoing-message.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";
import { promiseOf, type SendResult } from "./send-result.ts";

/** False for a non-object message: a subscriber that threw on it would crash the process. */
export function isSendObserved(message: unknown): boolean {
  return (sendStart.hasSubscribers || sendEnd.hasSubscribers) && typeof message === "object" && message !== null;
}

/** Publishes a send on the diagnostics channels. Returns the message, which their subscribers may replace. */
export function observeSend<V>(
  { topic, name }: { readonly topic: string; readonly name: string },
  message: ProducerMessage<V>,
  result: SendResult,
  context: ClientContext,
): ProducerMessage<V> {
  const diagnostics: SendDiagnostics = { topic, producerName: name, serviceUrl: context.serviceUrl?.(), message };
  sendStart.publish(diagnostics);
  const { reject } = result;
  result.reject = (error, wasSent) => {
    if (wasSent) diagnostics.wasSent = true;
    reject(error);
  };
  promiseOf(result).then(
    (messageId) => sendEnd.publish(Object.assign(diagnostics, { messageId })),
    (error: unknown) => sendEnd.publish(Object.assign(diagnostics, { error })),
  );
  return diagnostics.message as ProducerMessage<V>;
}

/** Validates and encodes a message with a producer's options. Throws like {@link createOutgoingMessage}. */
export function prepareMessage<T, V>(
  message: ProducerMessage<V> & HiddenMessageFields<V>,
  options: ResolvedProducerOptions<T>,
  context: ClientContext,
): OutgoingMessage {
  // The signature of `send` guarantees that a message without its own schema matches the producer's.
  const outgoing = createOutgoingMessage(message, options.schema as ValueEncoder<unknown>, context);
  if (outgoing.deliverAtTime !== undefined) refuseIgnoredDelay(outgoing.deliverAtTime, options, context);
  // Only retry and dead letter producers may set these. Other properties may come from another message or an HTTP caller.
  const reserved = message.properties?.[SCHEMA_PROPERTY] ?? message.properties?.[COPY_PROPERTY];
  if (reserved !== undefined && options.findAcceptedSchema === undefined) {
    outgoing.properties = outgoing.properties?.filter(({ key }) => key !== SCHEMA_PROPERTY && key !== COPY_PROPERTY);
  }
  setIdentity(outgoing, message, options.topic, context.geoReplication !== undefined);
  const original = options.encryption?.original;
  if (original !== undefined) outgoing.original = original;
  if (options.spreadsRequests && message[UNBATCHED]) outgoing.isUnbatched = true;
  const batcher = options.batcher as MessageBatcher<unknown> | undefined;
  if (batcher !== undefined) outgoing.batchName = batchNameOf(batcher, message);
  if (options.interceptors.length > 0) outgoing.heapBytes += SEND_COST_BYTES.watcher;
  if (isSendObserved(message)) outgoing.heapBytes += SEND_COST_BYTES.diagnostics;
  return outgoing;
}

function refuseIgnoredDelay<T>(dueMs: Int64, options: ResolvedProducerOptions<T>, { clock }: ClientContext): void {
  const { topic, usesCppBatching: isDropIn, memoryAccount, findAcceptedSchema } = options;
  if (!isNonPersistent(topic) || dueMs <= clock.now()) return;
  // The drop-in and the gateway accept what the originals accept, and a consumer holds a retry until it is due.
  if (isDropIn || memoryAccount !== undefined || findAcceptedSchema !== undefined) return;
  throw new InvalidMessageError("a non-persistent topic cannot delay a message: use a persistent topic", { topic });
}
