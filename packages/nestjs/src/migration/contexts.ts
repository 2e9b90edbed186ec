// Says what replaces the contexts of other transports. `PulsarContext` must not gain their methods, because code that
// serves several transports tells the contexts apart by them.
//
// The server can warn about an old context type at start only with `emitDecoratorMetadata` and an import without
// `type`.
import { KafkaContext, KafkaRetriableException, NatsContext, RmqContext } from "@nestjs/microservices";

const METHODS: ReadonlyMap<string, string> = new Map([
  ["getChannelRef", "return to acknowledge and throw to retry, or call the context's ack(), nack() or deadLetter()"],
  ["getSubject", "call getPattern()"],
  ["getHeaders", "call getProperties()"],
  ["getPartition", "read getMessageId().partitionIndex"],
  ["getHeartbeat", "do nothing, because a slow handler needs no heartbeats"],
  ["getProducer", "inject a PulsarClientProxy"],
  ["commitOffsets", "return to acknowledge, or call the context's ack()"],
]);

const CONTEXTS = [
  [RmqContext, ["getChannelRef"], "Headers are in getProperties(), and the content is in getMessage().data"],
  [NatsContext, ["getSubject", "getHeaders"], "Properties are a plain object"],
  [
    KafkaContext,
    ["getPartition", "getHeartbeat", "getProducer", "commitOffsets"],
    "Headers are in getProperties(), and the topic's short name is in getPattern()",
  ],
] as const;

/** Most of the names are common, so they only count on something that is called a context. */
const MISSING_METHOD = /(?:(?:ctx|context)(?:\(\.\.\.\))?\.(\w+)|\.(getChannelRef|commitOffsets)) is not a function/iu;

/** @param types the classes of a handler's parameters */
export function contextAdvice(types: readonly unknown[]): string | undefined {
  const found = CONTEXTS.find(([type]) => types.includes(type));
  if (found === undefined) return undefined;
  const [{ name }, methods, note] = found;
  return [`change its ${name} to PulsarContext, which it receives`, ...methods.map(remedyOf), note].join(". ");
}

/** Returns the remedy if a call has failed because it used a method of another transport. */
export function missingMethodAdvice(thrown: unknown): string | undefined {
  const match = thrown instanceof TypeError ? MISSING_METHOD.exec(thrown.message) : null;
  const method = match?.[1] ?? match?.[2] ?? "";
  return METHODS.has(method) ? `${method}() belongs to another transport. ${remedyOf(method)}` : undefined;
}

export function requestErrorAdvice(thrown: unknown): string | undefined {
  if (!(thrown instanceof KafkaRetriableException)) return missingMethodAdvice(thrown);
  return "KafkaRetriableException does not retry a request; throw PulsarRetriableException";
}

function remedyOf(method: string): string {
  return `Instead of ${method}(), ${METHODS.get(method)}`;
}
