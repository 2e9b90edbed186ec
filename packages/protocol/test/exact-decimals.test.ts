import { expect, it } from "vitest";
import { exactDecimals } from "../src/definitions/exact-decimals.ts";
import { unregisteredSchema } from "../src/definitions/unregistered-schema.ts";

const anything = () =>
  ({ "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) } }) as const;

function read(json: string, validator = exactDecimals(exactDecimals(anything()))): unknown {
  return unregisteredSchema({ validator }).decode(new TextEncoder().encode(json));
}

it.each([
  "1.000000000000000001",
  "-0.1234567890123456789",
  "0.99999999999999999",
  "9007199254740993.0",
  "90071992547409931e1",
  "9.007199254740993E+15",
  "1e-400",
  "9007199254740993e0",
  "10000000000000000000000.1",
  "1.5E400",
  "1.2345e-320",
])("passes %s as a string", (text) => {
  expect(read(text)).toBe(text);
  expect(read(`{"a\\"":${text},"b":[${text},\n${text},1.5]}`)).toEqual({ 'a"': text, b: [text, text, 1.5] });
  expect(read(text, anything())).toBe(Number(text));
});

it.each([
  "19.90",
  "0.30000000000000004",
  "1777630530.123000000",
  "0.000000000000000000",
  "1.0E300",
  "0.000000000000000012",
])("leaves %s a number", (text) =>
  expect(read(`[${text},1.000000000000000001]`)).toEqual([Number(text), "1.000000000000000001"]),
);

it("leaves strings and integers alone", () => {
  expect(read('["a 1.000000000000000001",9007199254740993]')).toEqual(["a 1.000000000000000001", 9007199254740993n]);
});

it.each(["{1.000000000000000001:1}", "[01.000000000000000001]", "[1.000000000000000001.1]"])("rejects %s", (json) => {
  expect(() => read(json)).toThrow(SyntaxError);
});
