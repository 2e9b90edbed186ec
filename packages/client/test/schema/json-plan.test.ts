// The plan and the shortcuts affect only speed, so a page, which has neither, must get the same results.
import { formatJson, partsOf, type StandardValidator } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { type } from "arktype";
import fc from "fast-check";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { Schema } from "../../src/index.ts";
import { schemaOfDefinition } from "../../src/schema/definition-schema.ts";
import { planOf } from "../../src/schema/plan/planner.ts";
import { type Generated, generatedSchemas, withFaults } from "./generated-zod.ts";

interface Codec {
  encode(value: unknown): Uint8Array;
  decode(data: Uint8Array): unknown;
}

const seed = Number(process.env["PULSEWIRE_FUZZ_SEED"] ?? 1);

const CODECS: Readonly<Record<string, (validator: StandardValidator) => Codec>> = {
  "a derived definition": (validator) => Schema.json({ validator }),
  "no definition": (validator) => Schema.json({ validator, definition: false }),
  "a topic definition": (validator) =>
    schemaOfDefinition(partsOf(defineTopic({ name: "orders", validator, avroDefinition: false }))),
};

function outcome<T>(run: () => T): { value?: T; error?: string; issues?: unknown } {
  try {
    return { value: run() };
  } catch (error) {
    return { error: String(error), issues: Object(error).issues };
  }
}

function compare({ schema, values }: Generated, seed: number): void {
  const samples = fc.sample(fc.oneof(values, withFaults(values)), { seed, numRuns: 12 });
  const resultsOf = (codec: Codec): unknown[] =>
    samples.map((value) => {
      const sent = outcome(() => Buffer.from(codec.encode(value)).toString());
      // Another producer may write the value without validating it.
      const stored = [sent.value, outcome(() => formatJson(value)).value];
      return [sent, ...stored.map((json) => outcome(() => codec.decode(Buffer.from(json ?? ""))))];
    });
  const parts = partsOf(defineTopic({ name: "orders", validator: schema, avroDefinition: false }));
  // The page comes first, because the shortcuts stay with the validator.
  const inPage = resultsOf(parts.schema);
  expect(resultsOf(schemaOfDefinition(parts))).toStrictEqual(inPage);
}

describe("a validator with a known structure", () => {
  it("gives the same results and errors in Node as in a page", () => {
    fc.assert(fc.property(generatedSchemas, fc.integer(), compare), { seed, numRuns: 300, endOnFailure: true });
  });

  const reject = (_: string, context: { addIssue(issue: { code: "custom" }): void }) =>
    context.addIssue({ code: "custom" });

  it.each<[string, StandardValidator]>([
    ["Zod", z.object({ at: z.string().transform(reject).or(z.date()) })],
    ["Zod 3", z3.object({ at: z3.string().transform(reject).or(z3.date()) })],
    ["ArkType", type({ at: "string.json.parse | Date" })],
  ])("restores a date whose string a transform of %s rejects", (_, validator) => {
    const value = { at: new Date(0) };
    for (const create of Object.values(CODECS))
      expect(create(validator).decode(Buffer.from(formatJson(value)))).toStrictEqual(value);
  });

  it.each(Object.entries(CODECS))("runs once for each send and receive, with %s", (_, create) => {
    const validator = z.object({
      id: z.uuid().default(() => crypto.randomUUID()),
      cents: z.int().positive(),
      events: z.array(z.discriminatedUnion("type", [z.object({ type: z.literal("paid"), at: z.date() })])),
      totals: z.record(z.string(), z.bigint()).nullish(),
    });
    const codec = create(validator);
    const validate = vi.spyOn(validator["~standard"], "validate");
    const order = { cents: 1, events: [{ type: "paid", at: new Date() }], totals: { net: 1n } };
    expect(codec.decode(codec.encode(order))).toEqual({ ...order, id: expect.any(String) });
    expect(validate).toHaveBeenCalledTimes(2);
  });

  it("rejects a default that becomes invalid", () => {
    const defaults = [1, -1];
    const validator = z.object({
      cents: z
        .int()
        .positive()
        .default(() => defaults.shift() ?? 1),
    });
    const schema: Codec = Schema.json({ validator, definition: false });
    schema.encode({});
    expect(() => schema.encode({})).toThrow("a consumer could not read it from JSON (cents:");
  });

  it("rejects a bigint once the application writes bigints as strings", () => {
    const schema = Schema.json({ validator: z.object({ id: z.bigint() }) });
    schema.encode({ id: 1n });
    onTestFinished(() => void Reflect.deleteProperty(BigInt.prototype, "toJSON"));
    Object.assign(BigInt.prototype, { toJSON: () => "1" });
    expect(() => schema.encode({ id: 1n })).toThrow("a consumer could not read it from JSON (id:");
  });

  it("rejects a date if the application writes dates as numbers", () => {
    const toJSON = vi.spyOn(Date.prototype, "toJSON").mockReturnValue("1");
    onTestFinished(() => toJSON.mockRestore());
    const schema = Schema.json({ validator: z.object({ at: z.date() }) });
    expect(() => schema.encode({ at: new Date() })).toThrow("a consumer could not read it from JSON (at:");
  });

  it("rejects a date once the application replaces toISOString()", () => {
    const schema = Schema.json({ validator: z.object({ at: z.date() }) });
    schema.encode({ at: new Date() });
    const toISOString = vi.spyOn(Date.prototype, "toISOString").mockReturnValue("today");
    onTestFinished(() => toISOString.mockRestore());
    expect(() => schema.encode({ at: new Date() })).toThrow("a consumer could not read it from JSON (at:");
  });

  it("rejects a transform in a wrapper that inherits or copies a schema's definition", () => {
    const euros = z.number();
    const cents = euros.transform((value) => value * 100)["~standard"];
    const inherited: StandardValidator = Object.create(euros, { "~standard": { value: cents } });
    const copied = { _zod: euros._zod, "~standard": { ...cents, vendor: "shop" } };
    for (const validator of [inherited, copied]) {
      const schema: Codec = Schema.json({ validator, definition: false });
      expect(() => schema.encode(1)).toThrow("would transform the value again on receive");
    }
  });

  it("does not trust exactOptional(), which lets an invalid date through in Zod 4.3", () => {
    expect(planOf(z.object({ at: z.coerce.date().exactOptional() })).survives).toBeUndefined();
  });

  it("treats a recursive schema as opaque, and reads no getter before the first message", () => {
    const tree: z.ZodType = z.object({
      at: z.date(),
      get children() {
        return children;
      },
    });
    const schema = Schema.json({ validator: tree, definition: false });
    const children = z.array(tree);
    const value = { at: new Date(1), children: [{ at: new Date(2), children: [] }] };
    expect(schema.decode(schema.encode(value))).toEqual(value);
    expect(planOf(tree).survives).toBeUndefined();
  });
});
