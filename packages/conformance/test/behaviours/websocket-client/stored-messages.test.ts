import { defineTopic } from "@pulsewire/protocol/topics";
import { Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import { z } from "zod";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { connectWebSocket, take, values } from "../../../src/suite/web-socket.ts";
import { JsonSession } from "../../../src/websocket/json-session.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

onEachBroker(
  "stored messages through the gateway",
  (behaviour) => {
    for (const batchingEnabled of [true, false]) {
      behaviour(`pass unchanged ${batchingEnabled ? "in batches" : "in chunks"}`, async (context) => {
        const { connect, topic } = context;
        const client = connect();
        const { url, close } = await serveGateway({ client });
        context.onEnd(close);
        const page = connectWebSocket(context, { serviceUrl: url });
        const sessions = [await page.subscribe({ topic, subscription: "s" }), await page.createReader({ topic })];
        const chunking = batchingEnabled ? {} : { chunkingEnabled: true, chunkMaxMessageSizeBytes: 100_000 };
        const producer = await client.createProducer({ topic, batchingEnabled, ...chunking });
        const properties = Object.fromEntries([
          ["__proto__", "a"],
          ["", ""],
          ["payload", '"\0\u2028😀'],
        ]);
        const large = "x".repeat(300_000);
        await Promise.all([
          producer.send({ value: null, key: "" }),
          producer.send({ value: Buffer.of(), key: Buffer.of(0, 255), eventTime: Number.MAX_SAFE_INTEGER }),
          producer.send({ value: Buffer.from(large), properties }),
        ]);
        for (const session of sessions) {
          const [tombstone, empty, last] = await take(session, 3);
          expect([tombstone?.isNull, tombstone?.value.length, tombstone?.key]).toEqual([true, 0, ""]);
          expect([empty?.isNull, empty?.value.length, empty?.key, empty?.eventTime]).toEqual([
            false,
            0,
            "AP8=",
            Number.MAX_SAFE_INTEGER,
          ]);
          expect(new TextDecoder().decode(last?.value)).toBe(large);
          expect(Object.entries(last?.properties ?? {})).toEqual(Object.entries(properties));
        }
      });
    }

    behaviour("pass under every schema, and have no new field for other clients", async (context) => {
      const { connect, topic } = context;
      const client = connect();
      const { url, close } = await serveGateway({ client });
      context.onEnd(close);
      const page = connectWebSocket(context, { serviceUrl: url });
      const readers = [
        await page.createReader({ topic, schema: Schema.string }),
        await page.createReader({ topic, schema: Schema.json() }),
        await page.createReader({ topic: defineTopic({ name: topic, validator: z.object({ id: z.number() }) }) }),
      ];
      const plain = await JsonSession.open(url, `reader/${topic.replace("://", "/")}`);
      await (await client.createProducer({ topic })).send({ value: null });
      const received = await Promise.all(readers.map((reader) => take<unknown>(reader, 1)));
      expect(values(received.flat())).toEqual(["", null, null]);
      expect(Object.keys(await plain.receive())).toEqual([
        "messageId",
        "payload",
        "properties",
        "publishTime",
        "redeliveryCount",
      ]);
    });
  },
  { tags: () => ["long-on-pulsar"] },
);
