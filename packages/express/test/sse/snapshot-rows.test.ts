import { Schema } from "@pulsewire/client";
import { partsOf } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it, vi } from "vitest";
import { z } from "zod";
import { nameOfRow, textOfRow } from "../../src/sse/reloads/snapshot-rows.ts";

const EPOCH = '"1970-01-01T00:00:00.000Z"';
const note = z.string().optional();

function definitionsOf(field: z.ZodType) {
  const validator = z.object({ field, note });
  return [
    defineTopic({ name: "t", validator }),
    defineTopic({ name: "t", validator, avroDefinition: false }),
    defineTopic({ name: "t", schema: Schema.json({ validator }) }),
  ].map((topic) => partsOf(topic));
}

it.each<[string, z.ZodType, unknown, string | undefined]>([
  ["NULL in an optional field", note, null, undefined],
  ["NULL in a nullable field", z.string().nullish(), null, "null"],
  ["NULL in a coerced field", z.coerce.date().optional(), null, undefined],
  ["a timestamp as a date", z.date(), new Date(0), EPOCH],
  ["a timestamp as a string", z.iso.datetime(), new Date(0), EPOCH],
  ["int8 as a bigint", z.coerce.bigint(), "9007199254740993", "9007199254740993"],
  ["a bigint as a number", z.int(), 7n, "7"],
  ["int4 as a bigint", z.bigint(), 7, "7"],
  ["numeric as a number", z.coerce.number(), "1.50", "1.5"],
  ["bytea as a coerced string", z.coerce.string(), Buffer.from("a"), '"a"'],
  ["numeric as a string", z.string(), "1.50", '"1.50"'],
  [
    "jsonb",
    z.array(z.object({ at: z.date(), note })),
    [{ at: "1970-01-01T00:00:00+00:00", note: null }],
    `[{"at":${EPOCH}}]`,
  ],
])("reads %s, and strips other columns", (_name, validator, field, json) => {
  for (const definition of definitionsOf(validator)) {
    for (const note of [null, undefined]) {
      const row = Object.freeze({ field, note, hash: Buffer.from("secret"), score: Number.NaN });
      expect(textOfRow(row, definition).trimEnd()).toBe(json === undefined ? "{}" : `{"field":${json}}`);
    }
  }
});

it.each<[string, z.ZodType, unknown]>([
  ["NULL in a required field", z.string(), null],
  ["NULL in a field with a default, as a consumer does", z.int().default(3), null],
  ["int8 without a coercion", z.int(), "7"],
  ["bytea as a string", z.string(), Buffer.from("a")],
  ["NaN", z.number().nullable(), Number.NaN],
  ["pg's infinite timestamp", z.date().optional(), Number.POSITIVE_INFINITY],
  ["an invalid date", z.date().optional(), new Date(Number.NaN)],
  ["a Map as a record", z.record(z.string(), z.int()), new Map([["a", 1]])],
  ["a value that a page would transform again", z.int().overwrite((n) => n + 1), 1],
])("rejects %s", (_name, validator, field) => {
  for (const definition of definitionsOf(validator)) {
    expect(() => textOfRow({ field, note: null }, definition)).toThrow(/field/);
  }
});

it.each([z.int(), z.int().optional(), z.int().default(0)])("fills a field from an old column (%#)", (amount) => {
  const whenMissing = { amount: ({ cents }: { cents: number }) => cents };
  const definition = partsOf(defineTopic({ name: "t", validator: z.object({ amount }), whenMissing }));
  for (const row of [{ cents: 5 }, { cents: 5, amount: null }, { cents: 4, amount: 5 }]) {
    expect(textOfRow(row, definition).trimEnd()).toBe('{"amount":5}');
  }
});

it("writes a valid row as a publisher does, if a page can fill its missing field", () => {
  const topic = defineTopic({
    name: "t",
    validator: z.object({ id: z.int(), note }),
    whenMissing: { note: () => "none" },
  });
  expect(textOfRow({ id: 1 }, partsOf(topic))).toBe('{"id":1}');
});

it.each([null, undefined, "a"])("never converts a stripped binary column to JSON, with the note %s", (given) => {
  const whenMissing = { hasPhoto: ({ photo }: { photo: unknown }) => Boolean(photo) };
  const validator = z.object({ hasPhoto: z.boolean().optional(), note });
  const photo = Object.assign(Buffer.from("a"), { toJSON: vi.fn() });
  const text = textOfRow({ note: given, photo }, partsOf(defineTopic({ name: "t", validator, whenMissing })));
  expect(JSON.parse(text)).toEqual({ hasPhoto: true, note: given ?? undefined });
  expect(photo.toJSON).not.toHaveBeenCalled();
});

it("keeps hiding the columns that a row's toJSON hides", () => {
  const row = { note: null, hash: Buffer.from("secret"), toJSON: () => ({ hash: "hidden" }) };
  const topic = defineTopic({ name: "t", validator: z.looseObject({ note }) });
  expect(textOfRow(row, partsOf(topic))).toBe('{"hash":"hidden"}');
});

it("validates a row with many issues no more often than a row with one", () => {
  const runsFor = (length: number): number => {
    const check = vi.fn(() => true);
    const validator = z.object({ id: z.int().refine(check), items: z.array(z.string()) });
    const row = { id: 1, items: Array(length).fill(true) };
    expect(() => textOfRow(row, partsOf(defineTopic({ name: "t", validator })))).toThrow(/items/);
    return check.mock.calls.length;
  };
  expect(runsFor(2000)).toBe(runsFor(1));
});

it("names a row without its other columns, even if its key function throws", () => {
  const definition = partsOf(
    defineTopic({ name: "t", validator: z.object({ sku: z.string() }), key: ({ sku }) => sku.trim() }),
  );
  expect(nameOfRow({ id: 7n, sku: "a", password: "secret" }, 2, definition)).toBe('index 2, id "7", key "a"');
  expect(nameOfRow(null, 2, definition)).toBe("index 2");
});
