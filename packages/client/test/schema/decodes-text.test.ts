import { expect, it } from "vitest";
import { z } from "zod";
import { decodesText } from "../../src/schema/decodes-text.ts";
import { Schema } from "../../src/schema/schema.ts";

const validator = z.object({ id: z.string() });
const unregistered = Schema.json({ validator, definition: false });
const decode = (data: Uint8Array): unknown => data;

it.each<[string, boolean, Schema<unknown>]>([
  ["a string", true, Schema.string],
  ["JSON without a definition", true, Schema.json()],
  ["JSON with a validator", true, Schema.json({ validator })],
  ["JSON with a validator and no definition", true, unregistered],
  ["bytes", false, Schema.bytes],
  ["JSON with another decode()", false, { ...Schema.json(), decode }],
  ["a validator's JSON with another decode()", false, { ...unregistered, decode }],
])("knows whether %s is only read as text (%s)", (_, isText, schema) => {
  expect(decodesText(schema)).toBe(isText);
});
