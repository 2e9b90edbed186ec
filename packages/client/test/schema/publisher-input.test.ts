import { partsOf } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
import { Schema } from "../../src/index.ts";
import { encodePublisherInput } from "../../src/schema/publishing/encode-input.ts";

const validator = z.object({ id: z.string(), email: z.string().nullable() });
const valid = '{"id":"a","email":null}';
const encode = (options: object, json: string) =>
  encodePublisherInput(partsOf(defineTopic({ name: "t", ...options } as never)), Buffer.from(json));
const fail = (): never => {
  throw new SyntaxError("the application's own error");
};

it.each([
  ["invalid", "a wrong value", { validator }, "{}"],
  [
    "invalid",
    "any error of a schema without a validator",
    { schema: { ...Schema.string, decode: () => expect.unreachable() } },
    "1",
  ],
  ["syntax", "malformed JSON", { validator }, "{"],
  ["limit", "a huge integer", { validator }, "1".repeat(200_000)],
  ["fault", "a transform that throws", { validator: validator.transform(fail) }, valid],
  ["fault", "a key function that throws", { validator, key: fail }, valid],
  ["fault", "the key function of another schema", { schema: Schema.string, key: fail }, valid],
])("reports %s for %s", (refusal, _, options, json) => {
  expect(encode(options, json).refusal).toBe(refusal);
});

it("uses the encode that a copy of a schema has, and its decode only together with that", () => {
  const schema = Schema.json({ validator });
  const padded = { ...schema, encode: (value: never) => Buffer.from(` ${JSON.stringify(value)}`) };
  expect(encode({ schema: padded }, valid)).toMatchObject({ payload: Buffer.from(` ${valid}`) });
  expect(encode({ schema: padded }, '{"id":"a"}').refusal).toBe("invalid");
  const decode = () => JSON.parse(valid);
  expect(encode({ schema: { ...schema, decode } }, '{"id":"a"}').refusal).toBe("invalid");
  expect(encode({ schema: { ...padded, decode } }, "{")).toMatchObject({ payload: Buffer.from(` ${valid}`) });
});

it.each([{ definition: false }, { validator: z.object({ id: z.unknown() }) }] as const)(
  "keeps the digits of a large integer, although the schema has bigints: false",
  (options) => {
    const json = '{"id":9007199254740993}';
    const schema = Schema.json({ ...options, bigints: false } as never);
    expect(encode({ schema }, json)).toMatchObject({ payload: Buffer.from(json) });
  },
);

it("does not take a repeated time that a transform removes for a lost date", () => {
  const since = z.string().transform((text) => new Date(text));
  const days = z.array(z.coerce.string()).transform((all) => [...new Set(all)]);
  const time = "2030-01-31T12:00:00.000Z";
  const result = encode({ validator: z.object({ since, days }) }, JSON.stringify({ since: time, days: [time, time] }));
  expect(result).toMatchObject({ value: { since: new Date(time), days: [time] } });
});
