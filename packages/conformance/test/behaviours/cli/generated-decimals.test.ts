// @module-tag long-on-pulsar
import { Schema } from "@pulsewire/client";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { followEvents } from "@pulsewire/websocket/events";
import { expect } from "vitest";
import { generate } from "../../../src/cli/generated-definitions.ts";
import { serve } from "../../../src/express/serve.ts";
import { keepMessages } from "../../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const nullable = (name: string, type: unknown) => ({ name, type: ["null", type], default: null });
const { info } = Schema.json({
  definition: {
    type: "record",
    name: "Payment",
    namespace: "bank",
    fields: [
      nullable("totalAmount", { type: "string", "java-class": "java.math.BigDecimal" }),
      nullable("rate", "double"),
      nullable("at", { type: "long", logicalType: "timestamp-micros" }),
      nullable("extra", { type: "record", name: "Object", namespace: "java.lang", fields: [] }),
    ],
  } as never,
});
const silent = { debug() {}, info() {}, warn() {}, error() {} };

/** As a number, this is 1. */
const LONG = "1.000000000000000001";
/** The name is not the schema's, and the double and the time have more digits than a number keeps too. */
const paymentOf = (total: string) =>
  `{"total_amount":${total},"rate":0.10000000000000001,"at":1777630530.123456789,"extra":[${LONG},0.5]}`;
const OTHERS = { rate: 0.1, at: new Date(1_777_630_530_123), extra: [LONG, 0.5] };
const INVALID = "invalid";

function readValue(message: { readonly value: unknown }): unknown {
  try {
    return message.value;
  } catch {
    return INVALID;
  }
}

onEachBroker("a generated definition", (behaviour) => {
  for (const [title, sample, expected] of [
    ["finds a long decimal invalid if the samples were short", "19.90", [INVALID, { total_amount: 19.9, ...OTHERS }]],
    [
      "keeps a long decimal if a sample had one",
      LONG,
      [LONG, "19.9"].map((total_amount) => ({ total_amount, ...OTHERS })),
    ],
  ] as const) {
    behaviour(title, async (context) => {
      const client = context.connect();
      await keepMessages(client, context.topic);
      const owner = await client.createProducer({ topic: context.topic, schema: { ...Schema.string, info } });
      for (const total of [LONG, "19.90"]) await owner.send({ value: paymentOf(total) });
      const { definition: topic } = await generate(context, [context.topic, "--samples", "-"], paymentOf(sample));

      const reader = await client.createReader({ topic, startMessageId: "earliest" });
      expect([readValue(await reader.readNext()), readValue(await reader.readNext())]).toEqual(expected);

      // A server that has the definition writes each value again, and one without it passes the stored JSON on.
      for (const served of [topic, topic.name]) {
        const url = await serve(
          context,
          (app, pulsar, server) => {
            app.get("/events", pulsar.sse({ topic: served as never, from: "earliest" }));
            pulsar.websocket({ allowTopics: [{ topic: served, subscriptions: ["defined", "named"] }] }).attach(server);
          },
          { logger: silent },
        );
        const page = new PulsarWebSocketClient({ serviceUrl: url });
        context.onEnd(() => page.close());
        const subscription = served === topic ? "defined" : "named";
        const consumer = await page.subscribe({ topic, subscription, subscriptionInitialPosition: "Earliest" });
        expect([readValue(await consumer.receive()), readValue(await consumer.receive())]).toEqual(expected);

        const seen: unknown[] = [];
        const closing = new AbortController();
        context.onEnd(async () => closing.abort());
        void followEvents(`${url}/events`, {
          topic,
          signal: closing.signal,
          onMessage: ({ value }) => void seen.push(value),
          onGap: () => void seen.push(INVALID),
        });
        await expect.poll(() => seen, { timeout: 20_000, interval: 5 }).toEqual(expected);
      }
    });
  }
});
