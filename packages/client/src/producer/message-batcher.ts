import { InvalidMessageError } from "../errors.ts";
import type { ProducerMessage } from "../producer-message.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";

/** Returns a message's batch key. Only messages with equal keys share a batch. Runs on every `send()`: keep it fast. */
export type MessageBatcher<T> = (message: ProducerMessage<T>) => string;

/** @throws InvalidMessageError if the batcher throws or does not return a string */
export function batchNameOf<T>(batcher: MessageBatcher<T>, message: ProducerMessage<T>): string {
  let name: unknown;
  try {
    name = batcher(message);
  } catch (cause) {
    throw new InvalidMessageError("the batcher failed", { cause });
  }
  if (typeof name === "string") return name;
  throw new InvalidMessageError(`the batcher must return a string, got ${name === null ? "null" : typeof name}`);
}

/** Returns the Key_Shared routing key. The prefixes keep ordering, binary and string keys distinct. */
export function keySharedKeyOf({ orderingKey, partitionKey, partitionKeyB64Encoded }: OutgoingMessage): string {
  if (orderingKey !== undefined) return `o${Buffer.from(orderingKey).toString("base64")}`;
  if (partitionKey === undefined) return "";
  return partitionKeyB64Encoded === true ? `b${partitionKey}` : `t${partitionKey}`;
}
