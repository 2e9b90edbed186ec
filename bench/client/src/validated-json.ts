// Compares JSON schemas with the least work by hand: one JSON conversion, and one validation if there is a validator.
import { deepStrictEqual } from "node:assert";
import { parseArgs } from "node:util";
import { Schema } from "@pulsewire/client";
import { applyDefinition } from "@pulsewire/client/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { z } from "zod";
import { ORDER_DEFINITION } from "./formats.ts";
import { median, publishResults, ratiosOf, withSpread } from "./results.ts";
import { createSamples } from "./samples.ts";

interface Codec {
  readonly encode: (value: unknown) => Uint8Array;
  readonly decode: (data: Buffer) => unknown;
}

interface Workload {
  readonly name: string;
  readonly validator: z.ZodType;
  /** The validator for receiving by hand, if it must convert a string to a date. */
  readonly coercing?: z.ZodType;
  readonly values: readonly unknown[];
}

const { values: flags } = parseArgs({
  options: { rounds: { type: "string", default: "21" }, write: { type: "boolean" } },
});
const WARM_UP_ROUNDS = 3;

const orders = createSamples().flatMap(({ order }) => order ?? []);
const Order = z.object({
  coupon: z.string().nullable(),
  createdAt: z.int(),
  currency: z.string().length(3),
  customerId: z.string(),
  id: z.guid(),
  items: z.array(z.object({ priceCents: z.int(), quantity: z.int().positive(), sku: z.string(), title: z.string() })),
  status: z.enum(["PLACED", "PAID", "SHIPPED"]),
  total: z.number(),
});
const DAY_MS = 86_400_000;
const dated = orders.map((order, index) => ({ ...order, createdAt: new Date(order.createdAt + index * DAY_MS) }));

const WORKLOADS: readonly Workload[] = [
  {
    name: "the tutorial's order",
    validator: z.object({ id: z.string(), cents: z.int().positive() }),
    values: orders.map(({ id, total }) => ({ id, cents: Math.round(total * 100) })),
  },
  { name: "a plain order", validator: Order, values: orders },
  { name: "with a default", validator: Order.extend({ channel: z.string().default("web") }), values: orders },
  {
    name: "with a date",
    validator: Order.extend({ createdAt: z.date() }),
    coercing: Order.extend({ createdAt: z.coerce.date() }),
    values: dated,
  },
  {
    name: "with a date and `trim()`",
    validator: Order.extend({ createdAt: z.date(), customerId: z.string().trim() }),
    coercing: Order.extend({ createdAt: z.coerce.date(), customerId: z.string().trim() }),
    values: dated,
  },
];

function microseconds<T>(work: (input: T) => unknown, inputs: readonly T[]): number {
  const start = performance.now();
  for (const input of inputs) work(input);
  return ((performance.now() - start) * 1000) / inputs.length;
}

/** Returns the cells for the time by hand and for the ratio to it. */
function compare<T>(ours: (input: T) => unknown, byHand: (input: T) => unknown, inputs: readonly T[]): string[] {
  const rounds = Array.from({ length: WARM_UP_ROUNDS + Number(flags.rounds) }, () => ({
    oursUs: microseconds(ours, inputs),
    byHandUs: microseconds(byHand, inputs),
  })).slice(WARM_UP_ROUNDS);
  const oursUs = rounds.map((round) => round.oursUs);
  const byHandUs = rounds.map((round) => round.byHandUs);
  return [median(byHandUs).toFixed(1), withSpread(ratiosOf(oursUs, byHandUs), 2)];
}

function row(name: string, form: string, ours: Codec, byHand: Codec, values: readonly unknown[]): string {
  const payloads = values.map((value) => Buffer.from(ours.encode(value)));
  deepStrictEqual(payloads, values.map(byHand.encode));
  deepStrictEqual(payloads.map(ours.decode), payloads.map(byHand.decode));
  const cells = [...compare(ours.encode, byHand.encode, values), ...compare(ours.decode, byHand.decode, payloads)];
  return `| ${[name, form, ...cells].join(" | ")} |`;
}

/** Returns the schema that a producer or consumer takes from a topic definition. */
function definedSchema(validator: z.ZodType): Codec {
  const options: { topic: unknown; schema?: Codec } = { topic: defineTopic({ name: "orders", validator }) };
  const { schema } = applyDefinition("options", options);
  if (schema === undefined) throw new Error("the definition has no schema");
  return schema;
}

const bare: Codec = {
  encode: (value) => Buffer.from(JSON.stringify(value)),
  decode: (data) => JSON.parse(data.toString()),
};
const rows = [
  "| Value | Schema | Sending by hand, µs | Ratio | Receiving by hand, µs | Ratio |",
  "| --- | --- | ---: | ---: | ---: | ---: |",
  row("a plain order", "`Schema.json()`", Schema.json(), bare, orders),
  row("a plain order", "`Schema.json({ definition })`", Schema.json({ definition: ORDER_DEFINITION }), bare, orders),
];
for (const { name, validator, coercing = validator, values } of WORKLOADS) {
  const byHand: Codec = {
    encode: (value) => bare.encode(validator.parse(value)),
    decode: (data) => coercing.parse(bare.decode(data)),
  };
  rows.push(row(name, "`Schema.json({ validator })`", Schema.json({ validator }), byHand, values));
  rows.push(row(name, "`defineTopic()`", definedSchema(validator), byHand, values));
}
await publishResults(new URL("../README.md", import.meta.url), "validated-json", rows.join("\n"), flags.write);
