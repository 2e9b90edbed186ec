import { partsOf } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
import { type AcceptedBody, checkBody } from "../../src/http/check-body.ts";
import { requireNoMisspeltField } from "../../src/http/misspelt-field.ts";
import { secondValidationProblemOf } from "../../src/http/second-validation.ts";
import { schemaOfDefinition } from "../../src/schema/definition-schema.ts";

function targetOf(validator: z.ZodType, avroDefinition: object | false = false) {
  const parts = partsOf(defineTopic({ name: "t", validator, avroDefinition } as never));
  return { ...parts, schema: schemaOfDefinition(parts) };
}

it("reports the path of a misspelt field that follows valid records", () => {
  const check = () => requireNoMisspeltField({ lines: [{ n: 1 }, { m: 1 }] }, { lines: [{ n: 1 }, { n: 0 }] });
  expect(check).toThrow(expect.objectContaining({ issues: [expect.objectContaining({ path: ["lines", 1, "m"] })] }));
});

it("gives Avro defaults only to the records of a list that have no unknown field", () => {
  const line = { type: "record", name: "Line", fields: [{ name: "n", type: "int", default: 7 }] };
  const order = { type: "record", name: "Order", fields: [{ name: "lines", type: { type: "array", items: line } }] };
  const target = targetOf(z.object({ lines: z.array(z.object({ n: z.int() })) }), order);
  expect(checkBody(target, { lines: [{}, {}] })).toMatchObject({ value: { lines: [{ n: 7 }, { n: 7 }] } });
  expect(checkBody(target, { lines: [{}, { m: 1 }] }).problem?.status).toBe(422);
});

const movesDate = z.union([
  z.iso.datetime().transform((text) => new Date(text)),
  z.date().transform(() => new Date(1)),
]);

it.each<[string, z.ZodType, number | undefined]>([
  ["accepts a date that the validator keeps", z.date(), undefined],
  ["refuses a date that a second validation would change", movesDate, 422],
])("%s", (_name, at, status) => {
  const target = targetOf(z.object({ at }));
  const body = { at: "2020-01-01T00:00:00.000Z" };
  const accepted = checkBody(target, body);
  expect(accepted.problem).toBeUndefined();
  expect(secondValidationProblemOf(target, body, accepted as AcceptedBody)?.status).toBe(status);
});
