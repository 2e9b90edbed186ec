import { TopicName } from "@pulsewire/protocol";
import { unlessThrown } from "@pulsewire/protocol/internal";
import type { BrokerCore } from "../core/broker-core.ts";
import type { ClientConnection } from "../server/client-connection.ts";
import type { Topic } from "../topic/topic.ts";

/** The topic, producer or consumer that a command refers to, if known. */
export interface CommandSubject {
  readonly topic: TopicName | undefined;
  readonly producerName: string | undefined;
  readonly subscription: string | undefined;
  readonly consumerName: string | undefined;
}

interface SubjectFields {
  readonly topic?: unknown;
  readonly producerName?: unknown;
  readonly subscription?: unknown;
  readonly consumerName?: unknown;
  readonly producerId?: unknown;
  readonly consumerId?: unknown;
}

/** Reads the subject from the command's fields, or looks it up by producer or consumer id. */
export function subjectOf(
  core: Pick<BrokerCore, "topics">,
  connection: ClientConnection,
  body: unknown,
): CommandSubject {
  const fields: SubjectFields = typeof body === "object" && body !== null ? body : {};
  if (typeof fields.topic === "string") {
    return {
      // Leave it to the handler to reject an invalid name.
      topic: unlessThrown(() => TopicName.parse(String(fields.topic))),
      producerName: text(fields.producerName),
      subscription: text(fields.subscription),
      consumerName: text(fields.consumerName),
    };
  }
  for (const topic of core.topics.loaded) {
    const subject = producerOf(topic, connection, fields) ?? consumerOf(topic, connection, fields);
    if (subject !== undefined) return subject;
  }
  return {
    topic: undefined,
    producerName: text(fields.producerName),
    subscription: text(fields.subscription),
    consumerName: text(fields.consumerName),
  };
}

/** A partitioned topic's name also matches its partitions. */
export function matchesTopic(target: TopicName, topic: TopicName): boolean {
  return topic.equals(target) || topic.partitionedTopic.equals(target);
}

function producerOf(topic: Topic, connection: ClientConnection, fields: SubjectFields): CommandSubject | undefined {
  if (fields.producerId === undefined) return undefined;
  for (const producer of topic.producers) {
    if (!isAttached(producer.connection, producer.producerId, connection, fields.producerId)) continue;
    const { producerName } = producer;
    return { topic: topic.name, producerName, subscription: undefined, consumerName: undefined };
  }
  return undefined;
}

function consumerOf(topic: Topic, connection: ClientConnection, fields: SubjectFields): CommandSubject | undefined {
  if (fields.consumerId === undefined) return undefined;
  for (const { name, consumers } of topic.subscriptions.values()) {
    for (const consumer of consumers) {
      if (!isAttached(consumer.connection, consumer.consumerId, connection, fields.consumerId)) continue;
      return { topic: topic.name, producerName: undefined, subscription: name, consumerName: consumer.consumerName };
    }
  }
  return undefined;
}

function isAttached(
  owner: ClientConnection,
  ownId: number | bigint,
  connection: ClientConnection,
  id: unknown,
): boolean {
  return owner.id === connection.id && ownId === id;
}

function text(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}
