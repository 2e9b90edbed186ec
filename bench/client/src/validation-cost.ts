// Compares decoding with the validator alone, for valid and invalid values in three libraries.
import { strictEqual } from "node:assert";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { Schema } from "@pulsewire/client";
import type { StandardValidator } from "@pulsewire/protocol/internal";
import { scope } from "arktype";
import * as v from "valibot";
import { z } from "zod";
import { publishResults, ratiosOf, withSpread } from "./results.ts";

const { values: flags } = parseArgs({
  options: { rounds: { type: "string", default: "41" }, baseline: { type: "string" }, write: { type: "boolean" } },
});
const WARM_UP_ROUNDS = 3;
const ROUND_MS = 15;

type Kind = "table" | "thread" | "payment" | "dated";

/** Each side gets its own validators, because two builds that wrap the same schemas slow each other down. */
const LIBRARIES: Record<string, () => Record<Kind, StandardValidator>> = {
  Zod() {
    const thread: z.ZodType = z.object({
      author: z.string(),
      text: z.string(),
      get replies() {
        return z.array(thread);
      },
    });
    const note = z.string().nullable();
    return {
      table: z.object({ rows: z.array(z.object({ sku: z.string(), cents: z.int(), note })) }),
      thread,
      payment: z.object({
        id: z.string(),
        by: z.union([z.object({ card: z.string(), note }), z.object({ iban: z.string(), note })]),
      }),
      dated: z.object({ id: z.string(), at: z.preprocess(toDate, z.date()) }),
    };
  },
  Valibot() {
    const thread: v.GenericSchema = v.object({
      author: v.string(),
      text: v.string(),
      replies: v.array(v.lazy(() => thread)),
    });
    const note = v.nullable(v.string());
    return {
      table: v.object({ rows: v.array(v.object({ sku: v.string(), cents: v.number(), note })) }),
      thread,
      payment: v.object({
        id: v.string(),
        by: v.union([v.object({ card: v.string(), note }), v.object({ iban: v.string(), note })]),
      }),
      dated: v.object({ id: v.string(), at: v.pipe(v.unknown(), v.transform(toDate), v.date()) }),
    };
  },
  ArkType: () =>
    scope({
      row: { sku: "string", cents: "number.integer", note: "string | null" },
      table: { rows: "row[]" },
      thread: { author: "string", text: "string", replies: "thread[]" },
      payment: {
        id: "string",
        by: [{ card: "string", note: "string | null" }, "|", { iban: "string", note: "string | null" }],
      },
      dated: { id: "string", at: ["string | Date", "=>", toDate] },
    }).export(),
};

function toDate(time: unknown): Date {
  return new Date(time as string);
}

function table(length: number): string {
  const row = (index: number): object => ({ sku: `A-${index}`, cents: index * 7, note: index % 3 ? "boxed" : null });
  return JSON.stringify({ rows: Array.from({ length }, (_, index) => row(index)) });
}

function thread(depth: number): object {
  const replies = Array.from({ length: depth }, (_, index) => thread(index));
  return { author: `user-${depth}`, text: "I agree with this. ".repeat(1 + (depth % 4)), replies };
}

const comments = JSON.stringify(thread(9));
const VALUES: readonly (readonly [name: string, kind: Kind, json: string, isValid: boolean])[] = [
  [
    "a union without a discriminator",
    "payment",
    '{"id":"A-17","by":{"iban":"DE02120300000000202051","note":"rent"}}',
    true,
  ],
  ["a date that a function converts", "dated", '{"id":"A-17","at":"2030-01-31T12:00:00.000Z"}', true],
  ["5 valid rows", "table", table(5), true],
  ["5,000 valid rows", "table", table(5000), true],
  ["512 valid comments", "thread", comments, true],
  ["5,000 rows with other field names", "table", table(5000).replace(/sku|cents|note/g, "$&_"), false],
  ["10,000 empty rows", "table", JSON.stringify({ rows: Array(10_000).fill({}) }), false],
  ["512 comments without an author", "thread", comments.replaceAll("author", "by"), false],
  ["5,000 rows, one of them wrong", "table", table(5000).replace('"A-2500"', "0"), false],
  ["5,000 rows with a required field null", "table", table(5000).replace(/"A-\d+"/g, "null"), false],
];

/** Returns whether the value is valid. */
type Check = (data: Buffer) => boolean;

function withSchema(schemas: typeof Schema, validator: StandardValidator): Check {
  const schema = schemas.json({ validator });
  return (data) => {
    try {
      return schema.decode(data) !== undefined;
    } catch {
      return false;
    }
  };
}

function alone(validator: StandardValidator): Check {
  // ArkType finds its issues only when they are read.
  return (data) => !Object(validator["~standard"].validate(JSON.parse(data.toString()))).issues?.length;
}

function milliseconds(check: Check, data: Buffer): number {
  const start = performance.now();
  let count = 0;
  for (; performance.now() - start < ROUND_MS; count++) check(data);
  return (performance.now() - start) / count;
}

const earlier: typeof Schema | undefined =
  flags.baseline &&
  (await import(pathToFileURL(resolve(flags.baseline, "packages/client/dist/esm/index.js")).href)).Schema;
const rows = [`| Value | ${Object.keys(LIBRARIES).join(" | ")} |`, "| --- | ---: | ---: | ---: |"];
for (const [name, kind, json, isValid] of VALUES) {
  const data = Buffer.from(json);
  const ratios = Object.values(LIBRARIES).map((create) => {
    const ours = withSchema(Schema, create()[kind]);
    const other = earlier ? withSchema(earlier, create()[kind]) : alone(create()[kind]);
    for (const check of [ours, other]) strictEqual(check(data), isValid);
    const length = WARM_UP_ROUNDS + Number(flags.rounds);
    const rounds = Array.from({ length }, () => ({
      oursMs: milliseconds(ours, data),
      otherMs: milliseconds(other, data),
    }));
    const of = (side: "oursMs" | "otherMs"): number[] => rounds.slice(WARM_UP_ROUNDS).map((round) => round[side]);
    return withSpread(ratiosOf(of("oursMs"), of("otherMs")), 2);
  });
  rows.push(`| ${name} | ${ratios.join(" | ")} |`);
}
await publishResults(new URL("../README.md", import.meta.url), "validation-cost", rows.join("\n"), flags.write);
