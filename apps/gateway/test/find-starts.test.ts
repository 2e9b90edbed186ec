import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { PulsarWebSocketClient, Schema as WebSocketSchema } from "@pulsewire/websocket";
import { describe, expect, it, vi } from "vitest";
import { findStarts } from "../src/find-starts.ts";

describe.each([false, true])("a replay with batchingEnabled: %s", (batchingEnabled) => {
  it.each([
    { when: "before the first message", older: [], newer: ["c", "d"], first: "c" },
    { when: "between two messages", older: ["a", "b"], newer: ["c", "d"], first: "c" },
    { when: "after the last message", older: ["a", "b"], newer: [], first: "live" },
    { when: "on an empty partition", older: [], newer: [], first: "live" },
  ])("starts with the next message from a time $when", async ({ older, newer, first }) => {
    await using broker = await EmbeddedBroker.start();
    await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
    await using browser = new PulsarWebSocketClient({ serviceUrl: broker.webServiceUrl.replace("http", "ws") });
    const topic = "telemetry";
    broker.createPartitionedTopic(topic, 1);
    const producer = await client.createProducer({ topic, schema: Schema.string, batchingEnabled });
    await Promise.all(older.map((value) => producer.send({ value })));
    const from = Date.now() + 1;
    await vi.waitUntil(() => Date.now() >= from, { interval: 1 });
    await Promise.all(newer.map((value) => producer.send({ value })));

    const starts = await findStarts(client, topic, from);
    await producer.send({ value: "live" });

    expect(starts).toHaveLength(1);
    for (const start of starts) {
      const reader = await browser.createReader({ ...start, schema: WebSocketSchema.string });
      expect((await reader.readNext()).value).toBe(first);
    }
  });
});
