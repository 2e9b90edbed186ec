// Recognises the wrappers that other transports remove from a value. Here they become part of the payload.
import { NatsRecord, RmqRecord } from "@nestjs/microservices";
import { isPulsarRecord } from "../pulsar-record.ts";
import { looksLikeJson } from "./json-strings.ts";

const KAFKA_FIELDS: readonly string[] = ["key", "value", "headers", "partition", "timestamp"];

/** @param data the argument of `emit()` or `send()` */
export function recordAdvice(data: unknown): string | undefined {
  const wrapper = isPulsarRecord(data) ? undefined : wrapperOf(data);
  const remedy = "use new PulsarRecord(value, { key, properties }), or new PulsarRecord(object) to send all of it";
  return wrapper && `${wrapper} is not unwrapped, so handlers receive the whole object; ${remedy}`;
}

export function replyAdvice(reply: unknown): string | undefined {
  const wrapper = isPulsarRecord(reply) ? "a PulsarRecord" : wrapperOf(reply);
  const remedy = "return only the value, or declare the object as the reply in defineRequest()";
  return wrapper && `${wrapper} is not unwrapped in a reply, so the caller receives the whole object; ${remedy}`;
}

/** Returns the value inside a `PulsarRecord` or a Kafka message, and any other data unchanged. */
export function innerValueOf(data: unknown): unknown {
  if (isPulsarRecord(data)) return data.value;
  return typeof data === "object" && data !== null && isKafkaMessage(data) ? valueFieldOf(data) : data;
}

function wrapperOf(data: unknown): string | undefined {
  if (typeof data !== "object" || data === null) return undefined;
  if (data instanceof RmqRecord) return "an RmqRecord";
  if (data instanceof NatsRecord) return "a NatsRecord";
  return isKafkaMessage(data) ? "Kafka's { key, value, headers }" : undefined;
}

function isKafkaMessage(data: object): boolean {
  if (!Object.hasOwn(data, "value") || !Object.keys(data).every((name) => KAFKA_FIELDS.includes(name))) return false;
  // A bare `{ value: 21 }` is far more often a measurement than a Kafka message.
  const value = valueFieldOf(data);
  const isDocument = looksLikeJson(value) || (typeof value === "object" && value !== null);
  return isDocument || "key" in data || "headers" in data || "partition" in data;
}

/** Avoids running a getter. */
function valueFieldOf(data: object): unknown {
  return Object.getOwnPropertyDescriptor(data, "value")?.value;
}
