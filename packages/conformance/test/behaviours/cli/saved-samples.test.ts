// @module-tag long-on-pulsar
import { Schema } from "@pulsewire/client";
import { packKeyValue } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { runCli } from "../../../src/cli/run-cli.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const json = (name: string, fields: object[]) =>
  Schema.json<object>({ definition: { type: "record", name, namespace: "shop", fields } });
const key = json("Key", [{ name: "id", type: "int" }]);
const value = json("Order", [
  { name: "customer", type: "string" },
  { name: "at", type: { type: "long", logicalType: "timestamp-millis" } },
]);
/** Only the decimal's digits show that the time is in seconds. */
const parts = { key: Buffer.from('{"id":7}'), value: Buffer.from('{"customer":"ada","at":1777630530.000000000}') };
const plain = [{ value: parts.value }, { value: null }, { value: Buffer.from("not JSON") }];
const separated = [parts, { key: parts.key, value: null }];
const inline = [{ value: packKeyValue(parts) }];

/** The topic's schema, its messages, and which of them have a schema version. */
const TOPICS = [
  ["JSON without versions", value, plain, []],
  ["JSON of which only some has a version", value, [...plain, { value: Buffer.from('{"customer":1}') }], [0, 1]],
  ["SEPARATED pairs", Schema.keyValue(key, value, "SEPARATED"), separated, [0, 1]],
  ["INLINE pairs", Schema.keyValue(key, value, "INLINE"), inline, [0]],
  ["SEPARATED pairs without versions", Schema.keyValue(key, value, "SEPARATED"), separated, []],
  ["INLINE pairs without versions", Schema.keyValue(key, value, "INLINE"), inline, []],
] as const;

onEachBroker("pulsewire schemas generate --samples", (behaviour) => {
  for (const [title, { info }, messages, versioned] of TOPICS) {
    behaviour(
      `reads saved messages as it reads the topic, for ${title}`,
      async (context) => {
        const { admin, topic } = context;
        const schema = { ...Schema.bytes, info };
        const producer = await context.connect().createProducer({ topic, schema, batchingEnabled: false });
        await admin.topics.createSubscription(topic, "s", "earliest");
        for (const [index, message] of messages.entries())
          await producer.send({ ...message, schema: versioned.some((at) => at === index) ? schema : Schema.bytes });
        // The two commands share their printer, so each topic needs only one of them.
        const print =
          versioned.length > 0 ? ["read", topic] : ["consume", topic, "-s", "s", "-n", String(messages.length)];
        const [expected, printed] = await Promise.all([
          runCli(context, ["schemas", "generate", topic]),
          runCli(context, [...print, "--json"]),
        ]);
        expect(expected.stdout).toContain("customer: z.string()");
        expect(expected.stdout).not.toContain("unconfirmed");
        const args = ["schemas", "generate", topic, "--samples", "-"];
        expect(await runCli(context, args, { input: printed.stdout })).toEqual(expected);
      },
      60_000,
      versioned.length > 0 ? ["long"] : [],
    );
  }
});
