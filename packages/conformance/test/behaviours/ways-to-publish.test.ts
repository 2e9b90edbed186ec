// @module-tag long-on-pulsar
import { readFile } from "node:fs/promises";
import { type Message, Schema } from "@pulsewire/client";
import { boostHash, javaStringHash, murmur3Hash32 } from "@pulsewire/protocol";
import { formatJson } from "@pulsewire/protocol/internal";
import { type } from "arktype";
import * as v from "valibot";
import { expect } from "vitest";
import { z } from "zod";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { DIFFERENCES, type Difference, type Format, KEY_GROUPS, setUp, WAYS, type Way } from "./ways-to-publish.ts";

const REFUSED = "refused";
const PARTITIONS = 4;
const HASHES = { JavaStringHash: javaStringHash, Murmur3_32Hash: murmur3Hash32, BoostHash: boostHash };
/** Each hash puts this key on another partition. */
const SPLIT_KEY = "alan";

/** The stored value. Its key is its customer, unless it has a `KEY`. */
type Result = object | typeof REFUSED;
const KEY = Symbol();

interface Input {
  readonly title: string;
  readonly format: object;
  readonly value: object;
  /** By default the value. */
  readonly result?: Result;
  /** The results of the ways that may differ. A function chooses by the way's name. */
  readonly except?: Partial<Record<Difference, Result | ((way: string) => Result)>>;
  readonly isInGate?: true;
}

const customer = "ada";
const at = new Date("2030-01-31T12:00:00Z");
const order = (fields: z.ZodRawShape) => ({ validator: z.object({ customer: z.string(), ...fields }) });
const record = (...fields: object[]) => ({ type: "record", name: "Order", fields }) as never;
const withCustomer = (...fields: object[]) => record({ name: "customer", type: "string" }, ...fields);
const misspelt = {
  value: { customer, emial: "ada@example.com" },
  result: REFUSED,
} as const;
/** The defaults belong to a schema's `decode`, so a copy with another one lacks them, and so does `validate`. */
const withAvroDefaults = (value: object) => ({
  "Older bodies": (way: string) => (way.endsWith("its own decode") ? REFUSED : value),
  "No definition": (way: string) => (way.endsWith("validate") ? REFUSED : value),
});
const datedSlot = (slot: object) =>
  order({ slot: z.union([z.object(slot), z.object({ note: z.string().optional() })]) });

const INPUTS: readonly Input[] = [
  { title: "plain fields", format: order({ cents: z.int() }), value: { customer: "zoë", cents: 5 } },
  { title: "a wrong type", format: order({ cents: z.int() }), value: { customer, cents: "5" }, result: REFUSED },
  {
    title: "an unknown field, a default and a trimmed key",
    format: order({ customer: z.string().trim(), cents: z.int().default(1) }),
    value: { customer: " ada ", isAdmin: true },
    result: { customer, cents: 1 },
    except: {
      "No definition": { customer, cents: 1, [KEY]: " ada " },
      "Command line": { customer: " ada ", isAdmin: true, [KEY]: undefined },
    },
    isInGate: true,
  },
  ...(["Murmur3_32Hash", "BoostHash"] as const).map(
    (hashingScheme): Input => ({
      title: `the partition that ${hashingScheme} chooses`,
      format: { ...order({}), hashingScheme },
      value: { customer: SPLIT_KEY },
      isInGate: true,
    }),
  ),

  { title: "a date", format: order({ at: z.date() }), value: { customer, at } },
  { title: "a coerced date", format: order({ at: z.coerce.date() }), value: { customer, at } },
  {
    title: "a date in Valibot",
    format: { validator: v.object({ customer: v.string(), at: v.date() }) },
    value: { customer, at },
  },
  {
    title: "a date in ArkType",
    format: { validator: type({ customer: "string", at: "Date" }) },
    value: { customer, at },
  },
  {
    title: "a date with a fallback",
    format: order({ at: z.date().catch(new Date(0)) }),
    value: { customer, at },
    isInGate: true,
  },
  { title: "a small bigint", format: order({ id: z.bigint() }), value: { customer, id: 7n } },
  {
    title: "a 64-bit bigint",
    format: order({ id: z.bigint() }),
    value: { customer, id: 2n ** 63n - 1n },
    except: { "Parsed bodies": REFUSED },
  },

  {
    title: "a string that is transformed to a date",
    format: { ...order({ at: z.iso.datetime().transform((text) => new Date(text)) }), avroDefinition: withCustomer() },
    value: { customer, at: at.toISOString() },
    except: { "Second validation": REFUSED },
    isInGate: true,
  },
  {
    title: "a string that is transformed to a date, with a fallback",
    format: {
      ...order({
        at: z.iso
          .datetime()
          .transform((text) => new Date(text))
          .catch(new Date(0)),
      }),
      avroDefinition: withCustomer(),
    },
    value: { customer, at: at.toISOString() },
    except: { "Second validation": REFUSED },
    isInGate: true,
  },
  {
    title: "a transform that would run again",
    format: order({ cents: z.number().overwrite((cents) => cents * 2) }),
    value: { customer, cents: 1 },
    result: REFUSED,
    except: { "No definition": (way) => (way.endsWith("validate") ? { customer, cents: 2 } : REFUSED) },
  },

  {
    title: "null in a nullable field",
    format: order({ email: z.email().nullable() }),
    value: { customer, email: null },
  },
  {
    title: "null in a required field",
    format: order({ cents: z.int() }),
    value: { customer, cents: null },
    result: REFUSED,
  },
  {
    title: "null in an optional field",
    format: order({ email: z.email().optional() }),
    value: { customer, email: null },
    result: REFUSED,
    isInGate: true,
  },
  {
    title: "null in a record",
    format: order({ taxes: z.record(z.string(), z.int()) }),
    value: { customer, taxes: { vat: null } },
    result: REFUSED,
  },
  {
    title: "null in a record of a topic without a schema",
    format: { ...order({ taxes: z.record(z.string(), z.int()) }), avroDefinition: false },
    value: { customer, taxes: { vat: null } },
    result: REFUSED,
  },
  {
    title: "null in a coerced, optional field",
    format: order({ cents: z.coerce.number().optional() }),
    value: { customer, cents: null },
    result: { customer },
  },
  {
    title: "null in a coerced, required field",
    format: order({ cents: z.coerce.number() }),
    value: { customer, cents: null },
    result: REFUSED,
  },
  {
    title: "a missing nullable field",
    format: order({ email: z.email().nullable() }),
    ...misspelt,
    value: { customer },
  },
  { title: "a missing nullish field", format: order({ email: z.email().nullish() }), value: { customer } },
  { title: "a misspelt nullable field", format: order({ email: z.email().nullable() }), ...misspelt, isInGate: true },
  {
    title: "a misspelt nullable field in Valibot",
    format: { validator: v.object({ customer: v.string(), email: v.nullable(v.string()) }) },
    ...misspelt,
    isInGate: true,
  },
  {
    title: "a misspelt nullable field in ArkType",
    format: { validator: type({ "+": "delete", customer: "string", email: "string | null" }) },
    ...misspelt,
  },
  {
    title: "a misspelt nullable field whose derived Avro default is null",
    format: {
      validator: type({ "+": "delete", customer: "string", email: type("string.lower").pipe(String).or("null") }),
    },
    ...misspelt,
    isInGate: true,
  },
  {
    title: "a misspelt nullable field of a topic without a schema",
    format: { ...order({ email: z.email().nullable() }), avroDefinition: false },
    ...misspelt,
    isInGate: true,
  },
  {
    title: "a misspelt nullable field in a union",
    format: order({
      to: z.discriminatedUnion("by", [
        z.object({ by: z.literal("mail"), email: z.email().nullable() }),
        z.object({ by: z.literal("post"), email: z.email().optional() }),
      ]),
    }),
    value: { customer, to: { by: "mail", emial: "ada@example.com" } },
    result: REFUSED,
  },

  {
    title: "a date in a discriminated union",
    format: order({
      slot: z.discriminatedUnion("is", [
        z.object({ is: z.literal("fixed"), at: z.date() }),
        z.object({ is: z.literal("any") }),
      ]),
    }),
    value: { customer, slot: { is: "fixed", at } },
  },
  {
    title: "a date in a plain union",
    format: datedSlot({ at: z.date() }),
    value: { customer, slot: { at } },
    isInGate: true,
  },
  {
    title: "a date in a plain union, beside a string that is transformed to a date",
    format: {
      validator: datedSlot({ at: z.date() }).validator.extend({
        since: z.string().transform((text) => new Date(text)),
      }),
      avroDefinition: withCustomer(),
    },
    value: { customer, slot: { at }, since: at.toISOString() },
    except: { "Second validation": REFUSED },
    isInGate: true,
  },
  {
    title: "a time that a transform reads as a string and removes",
    format: {
      validator: z.preprocess(
        (value: { time?: string }) => (value.time ? { customer, day: value.time.slice(0, 10) } : value),
        order({ day: z.string() }).validator,
      ),
    },
    value: { customer, time: at.toISOString() },
    result: { customer, day: "2030-01-31" },
    // A function at the start of a `validate` gets a raw body as it is.
    except: { "No definition": (way) => (way.startsWith("a webhook") ? REFUSED : { customer, day: "2030-01-31" }) },
    isInGate: true,
  },
  {
    title: "a date and a small bigint in a plain union",
    format: datedSlot({ at: z.date(), id: z.bigint() }),
    value: { customer, slot: { at, id: 7n } },
  },
  {
    title: "a small bigint in a plain union",
    format: datedSlot({ id: z.bigint() }),
    value: { customer, slot: { id: 7n } },
  },

  {
    title: "a field that whenMissing supplies",
    format: { ...order({ amount: z.int() }), whenMissing: { amount: (old: { cents: number }) => old.cents } },
    value: { customer, cents: 5 },
    result: REFUSED,
    except: { "Older bodies": { customer, amount: 5 } },
  },
  {
    title: "a missing field with an Avro default",
    format: { ...order({ count: z.int() }), avroDefinition: withCustomer({ name: "count", type: "long", default: 7 }) },
    value: { customer },
    result: REFUSED,
    except: withAvroDefaults({ customer, count: 7 }),
    isInGate: true,
  },
  {
    title: "a misspelt field with an Avro default",
    format: { ...order({ count: z.int() }), avroDefinition: withCustomer({ name: "count", type: "long", default: 7 }) },
    value: { customer, cuont: 2 },
    result: REFUSED,
  },
  {
    title: "a field with an Avro default that is named like a field of another object",
    format: {
      ...order({ count: z.int(), box: z.object({ amount: z.int() }).optional() }),
      avroDefinition: withCustomer({ name: "count", type: "long", default: 7 }),
    },
    value: { customer, amount: 2 },
    result: REFUSED,
  },
  {
    title: "a missing nullable field whose Avro default is null",
    format: {
      ...order({ email: z.email().nullable() }),
      avroDefinition: withCustomer({ name: "email", type: ["null", "string"], default: null }),
    },
    value: { customer },
    result: REFUSED,
    except: withAvroDefaults({ customer, email: null }),
  },
  {
    title: "a misspelt field of a JSON schema without a validator",
    format: { schema: Schema.json({ definition: withCustomer({ name: "count", type: "long", default: 7 }) }) },
    value: { customer, cuont: 1 },
  },

  { title: "an Avro value", format: { schema: Schema.avro(withCustomer()) }, value: { customer } },
  {
    title: "an invalid Avro value",
    format: { schema: Schema.avro(withCustomer()) },
    value: { customer: 5 },
    result: REFUSED,
  },
  {
    title: "an Avro value whose key field gets its default",
    format: { schema: Schema.avro(record({ name: "customer", type: "string", default: "guest" })) },
    value: {},
    result: { customer: "guest", [KEY]: undefined },
    except: { "Avro keys": { customer: "guest" } },
    isInGate: true,
  },
];

function applies({ needs, has }: Way, { format, except = {} }: Input): boolean {
  // The command checks a value against the registered schema, which has its own tests.
  if (has.includes("Command line")) return "Command line" in except;
  const { validator, whenMissing, avroDefinition: definition }: Format = format;
  if (needs === undefined || validator === undefined) return needs === undefined;
  if (needs === "a validator" || whenMissing !== undefined) return needs === "a validator";
  return needs === "a JSON schema" || Schema.json({ validator, definition }).info !== undefined;
}

function expectedOf(name: string, { has }: Way, { format, value, result = value, except = {} }: Input): unknown {
  const chosen = has.map((difference) => except[difference]).find((each) => each !== undefined) ?? result;
  const stored: Result = typeof chosen === "function" ? chosen(name) : chosen;
  if (stored === REFUSED) return REFUSED;
  const key = Reflect.get(stored, KEY in stored ? KEY : "customer");
  if (key === undefined) return { json: formatJson(stored) };
  const hasDefinition = !has.includes("No definition");
  const group = hasDefinition ? `pw-group-${murmur3Hash32(key) % KEY_GROUPS}/${KEY_GROUPS}` : undefined;
  const { hashingScheme = "JavaStringHash" }: Format = hasDefinition ? format : {};
  return { json: formatJson(stored), key, group, partition: HASHES[hashingScheme](key) % PARTITIONS };
}

function describeMessage({ data, key, orderingKey, messageId }: Message<Uint8Array>, { schema }: Format): unknown {
  return {
    json: schema?.info?.type === "AVRO" ? formatJson(schema.decode(data)) : Buffer.from(data).toString(),
    key,
    group: orderingKey && Buffer.from(orderingKey).toString(),
    partition: key === undefined ? undefined : messageId.partitionIndex,
  };
}

/** Any other failure shows up in the comparison. */
function describeError(error: unknown): unknown {
  return [422, "SCHEMA_SERIALIZATION", "INCOMPATIBLE_SCHEMA"].includes(Object(error).code) ? REFUSED : String(error);
}

onEachBroker("every way to publish", (behaviour) => {
  for (const input of INPUTS) {
    behaviour(
      `agrees on ${input.title}`,
      async (context) => {
        const format: Format = input.format;
        await format.schema?.load?.();
        await context.admin.topics.createPartitionedTopic(context.topic, PARTITIONS);
        let next: Promise<Message<Uint8Array>> | undefined;
        const nextStored = () => (next ??= reader.readNext({ timeoutMs: 20_000 }));
        const parts = await setUp(context, format, nextStored);
        // The first producer registers the schema.
        const producer = await parts.client.createProducer({ topic: parts.topic });
        const reader = await parts.client.createReader({ topic: context.topic, startMessageId: "earliest" });

        const ways = Object.entries(WAYS).filter(([, way]) => applies(way, input));
        const results: Record<string, unknown> = {};
        for (const [name, { publish }] of ways) {
          results[name] = await publish(parts, input.value).then(async () => {
            const message = await nextStored();
            next = undefined;
            return describeMessage(message, format);
          }, describeError);
        }
        expect(results).toEqual(Object.fromEntries(ways.map(([name, way]) => [name, expectedOf(name, way, input)])));

        // A refused value would come before this message, because it has the same key.
        await producer.send({ value: null, key: customer });
        expect((await nextStored()).isNull).toBe(true);
      },
      undefined,
      input.isInGate ? [] : ["long"],
    );
  }

  behaviour("uses a key that tells the hashing schemes apart", async () => {
    expect(new Set(Object.values(HASHES).map((hash) => hash(SPLIT_KEY) % PARTITIONS)).size).toBe(3);
  });

  behaviour("has a row in the reference, and an input, for each difference", async () => {
    const page = await readFile(new URL("../../../../docs/reference/topics.md", import.meta.url), "utf8");
    const [section = ""] = /^## Ways to publish$.*?^## /ms.exec(page) ?? [];
    expect([...section.matchAll(/^\| \*\*(.+?)\*\*/gm)].map(([, name]) => name)).toEqual(DIFFERENCES);
    expect(new Set(INPUTS.flatMap(({ except = {} }) => Object.keys(except)))).toEqual(new Set(DIFFERENCES));
  });
});
