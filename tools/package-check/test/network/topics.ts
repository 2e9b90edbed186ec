import { PulsarAdmin } from "@pulsewire/admin";
import type { EmbeddedBroker } from "@pulsewire/broker";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { expect } from "vitest";
import { createOrder, orders } from "./app/topics.js";

/** A topic as the broker sees it, without any fault in between. */
export interface Topic {
  /** The ids of the orders that `publish` has sent, which count from 0. */
  readonly published: readonly number[];
  publish(count: number): Promise<void>;
  readIds(): Promise<number[]>;
  deleteMessages(): Promise<void>;
  /** Counts the sessions of pages, and the messages that their consumers have not acknowledged. */
  stats(): Promise<{ readonly sessions: number; readonly backlog: number }>;
}

/** Creates topics that retain every message. */
export class Topics implements AsyncDisposable {
  readonly #client: PulsarClient;
  readonly #admin: PulsarAdmin;
  readonly #webServiceUrl: string;

  constructor({ serviceUrl, webServiceUrl }: EmbeddedBroker) {
    this.#client = new PulsarClient({ serviceUrl });
    this.#admin = new PulsarAdmin({ serviceUrl: webServiceUrl });
    this.#webServiceUrl = webServiceUrl;
  }

  async create(name: string, partitions?: number): Promise<Topic> {
    const { namespaces, topics } = this.#admin;
    await namespaces.setRetention("public/default", { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
    if (partitions) await topics.createPartitionedTopic(name, partitions);
    const topic = orders.named(name);
    const producer = await this.#client.createProducer({ topic });
    // A session that wrongly restarts at the earliest message receives this one.
    await producer.send({ value: createOrder(-1) });
    const published: number[] = [];
    return {
      published,
      publish: async (count) => {
        const ids = Array.from({ length: count }, (_, index) => published.length + index);
        published.push(...ids);
        await Promise.all(ids.map((id) => producer.send({ value: createOrder(id) })));
      },
      readIds: async () => {
        await using reader = await this.#client.createReader({ topic, startMessageId: MessageId.earliest });
        const ids: number[] = [];
        while (await reader.hasMessageAvailable()) ids.push((await reader.readNext()).value?.id ?? Number.NaN);
        return ids;
      },
      deleteMessages: async () => {
        const url = `${this.#webServiceUrl}/admin/v2/persistent/public/default/${name}/truncate`;
        expect((await fetch(url, { method: "DELETE" })).ok).toBe(true);
      },
      stats: async () => {
        const { publishers, subscriptions } = await topics.getStats(partitions ? `${name}-partition-0` : name);
        const producers = publishers.filter(({ producerName }) => producerName !== producer.name);
        const consumers = Object.values(subscriptions).flatMap((subscription) => subscription.consumers);
        return {
          sessions: (partitions ? 0 : producers.length) + consumers.length,
          backlog: subscriptions["page"]?.msgBacklog ?? 0,
        };
      },
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
    await this.#admin.close();
  }
}
