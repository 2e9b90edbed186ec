import type { Attributes } from "@opentelemetry/api";
import { PulsarError } from "../errors.ts";
import { splitPartition } from "../lookup/partition-name.ts";
import type { Message } from "../message.ts";

/** Used as both the operation name and the operation type in the semantic conventions. */
export type Operation = "send" | "receive" | "process";

/** The producer or consumer that performs an operation. */
export interface Actor {
  /** Fully qualified topic or partition name. Undefined if the operation spans several topics. */
  readonly topic: string | undefined;
  /** Name of the producer or consumer. */
  readonly clientId?: string | undefined;
  /** Undefined for readers, whose subscription names are not meaningful. */
  readonly subscription?: string | undefined;
}

export function spanName(operation: Operation, { topic }: Actor): string {
  return topic === undefined ? operation : `${operation} ${splitPartition(topic).topic}`;
}

/** Returns the low-cardinality attributes shared by spans and metrics. */
export function operationAttributes(operation: Operation, { topic, subscription }: Actor): Attributes {
  const destination = topic === undefined ? undefined : splitPartition(topic);
  return {
    "messaging.system": "pulsar",
    "messaging.operation.name": operation,
    "messaging.operation.type": operation,
    ...(destination === undefined ? {} : { "messaging.destination.name": destination.topic }),
    ...(destination?.partition === undefined ? {} : { "messaging.destination.partition.id": destination.partition }),
    ...(subscription === undefined ? {} : { "messaging.destination.subscription.name": subscription }),
  };
}

export function spanAttributes(operation: Operation, actor: Actor): Attributes {
  const { clientId } = actor;
  const attributes = operationAttributes(operation, actor);
  return clientId === undefined ? attributes : { ...attributes, "messaging.client.id": clientId };
}

export function messageAttributes(message: Message<unknown>): Attributes {
  return {
    "messaging.message.id": message.messageId.toString(),
    "messaging.message.body.size": message.data.length,
  };
}

/** Returns the partition that all messages share, otherwise the topic they share, otherwise undefined. */
export function commonTopic(messages: readonly Message<unknown>[]): string | undefined {
  const partitions = new Set(messages.map(({ topic }) => topic));
  const common =
    partitions.size === 1 ? partitions : new Set([...partitions].map((name) => splitPartition(name).topic));
  return common.size === 1 ? [...common][0] : undefined;
}

/** Returns a PulsarError's code, or any other error's name. */
export function errorType(error: unknown): string {
  if (PulsarError.isPulsarError(error)) return error.code;
  return error instanceof Error ? error.name : "_OTHER";
}
