import type { MessageId } from "@pulsewire/protocol";
import { PartitionProducer } from "../../src/producer/partition-producer.ts";
import type { Producer } from "../../src/producer/producer.ts";
import { type ProducerOptions, resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { TopicProducer } from "../../src/producer/topic-producer.ts";
import type { ProducerMessage, SendOptions } from "../../src/producer-message.ts";
import { Schema } from "../../src/schema/schema.ts";
import { Limiter } from "../../src/util/limiter.ts";
import { outcome, TestBroker, TOPIC } from "../test-kit.ts";
import { FakeConnection } from "./fake-connection.ts";

/** Creates producers on fake connections. */
export class FakeBroker extends TestBroker<FakeConnection> {
  readonly memory: Limiter = this.context.memoryLimiter;

  constructor(memoryLimitBytes = 0, clusterEpoch?: () => number) {
    super(() => new FakeConnection(), {
      memoryLimiter: new Limiter(memoryLimitBytes),
      ...(clusterEpoch && { clusterEpoch }),
    });
  }

  async create(options: Partial<ProducerOptions<string>> = {}): Promise<Producer<string>> {
    const resolved = resolveProducerOptions({ topic: TOPIC, schema: Schema.string, ...options });
    return TopicProducer.open(resolved, this.context, (settings) => new PartitionProducer(settings, -1));
  }
}

/** Like {@link outcome} for each promise, but reports a value as "sent". */
export async function outcomes(promises: readonly Promise<unknown>[]): Promise<string[]> {
  const states = await Promise.all(promises.map((promise) => outcome(promise)));
  return states.map((state) => (typeof state === "string" ? state : "sent"));
}

/** Sends without causing an unhandled rejection if the result is checked later or not at all. */
export function send(
  producer: Producer<string>,
  message: ProducerMessage<string>,
  options?: SendOptions,
): Promise<MessageId> {
  const sent = producer.send(message, options);
  sent.catch(() => {});
  return sent;
}
