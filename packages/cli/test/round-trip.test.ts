import { type Message, Schema } from "@pulsewire/client";
import { formatJson } from "@pulsewire/protocol/internal";
import fc from "fast-check";
import { expect, it } from "vitest";
import { type Codec, createCodec, RAW } from "../src/messages/codec.ts";
import { isBlank, linesOf } from "../src/messages/lines.ts";
import { type Outgoing, Parser } from "../src/messages/parser.ts";
import { Printer } from "../src/messages/printer.ts";
import { IGNORE } from "../src/messages/warnings.ts";
import { escapeControls } from "../src/terminal/escape.ts";
import type { Terminal } from "../src/terminal/terminal.ts";

const text = fc.oneof(
  fc.string({ unit: "binary" }),
  fc.constantFrom("", " ", "null", "NaN", "1", '"a"', "a\r", "a\nb", "\ufeffa", "AA==", "__proto__", "map"),
);
const bytes = fc.uint8Array().map((array) => Buffer.from(array));
const long = fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n);
const special = fc.constantFrom(-0, 1, Number.NaN, Number.NEGATIVE_INFINITY);
const double = fc.oneof(fc.double(), special);
const float = fc.oneof(fc.float(), special);
const date = fc.date({ noInvalidDate: true });
const day = date.map((value) => new Date(Math.abs(value.getTime()) % 2e14).toISOString());
const number = fc.constantFrom("1.50", "-0", "1e400", "0.12345678901234567890", "123456789012345678901234567890");
const json = fc.oneof(
  fc.tuple(fc.jsonValue(), fc.nat(2)).map(([value, indent]) => JSON.stringify(value, null, indent)),
  number.map((digits) => `{"2":${digits},"1":null}`),
);

const avro = (type: unknown) =>
  Schema.avro<unknown>(JSON.stringify({ type: "record", name: "R", fields: [{ name: "f", type }] }));
const field = (type: unknown, values: fc.Arbitrary<unknown>): Example => [avro(type), fc.record({ f: values })];
const anyJson = {
  ...Schema.string,
  info: { name: "", type: "JSON", schemaData: Buffer.from("{}"), properties: {} },
} as const;
const pairs = (key: fc.Arbitrary<unknown>, value: fc.Arbitrary<unknown>) =>
  fc.record({ key: fc.option(key), value: fc.option(value) }, { noNullPrototype: true });

type Example = [Schema<unknown>, fc.Arbitrary<unknown>];

/** Every value of these survives `read --raw`. */
const EXACT: Example[] = [
  [Schema.boolean, fc.boolean()],
  [Schema.int8, fc.integer({ min: -128, max: 127 })],
  [Schema.int16, fc.integer({ min: -32_768, max: 32_767 })],
  [Schema.int32, fc.integer()],
  [Schema.int64, long],
  [Schema.double, double.filter((value) => !Object.is(value, -0))],
  [Schema.date, date],
  [Schema.time, date],
  [Schema.timestamp, date],
  [Schema.instant, long],
  [Schema.localDate, day.map((iso) => iso.slice(0, 10))],
  [Schema.localTime, day.map((iso) => iso.slice(11, -1))],
  [Schema.localDateTime, day.map((iso) => iso.slice(0, -1))],
  [anyJson, number],
  [Schema.json({ definition: { type: "record", name: "R", fields: [{ name: "f", type: "int" }] } }), fc.constant({})],
  field(["null", "long", "string"], fc.oneof(fc.constant(null), long, text)),
  field(["null", { type: "map", values: "bytes" }], fc.dictionary(text, bytes)),
  field({ type: "long", logicalType: "timestamp-millis" }, date),
  field(
    { type: "bytes", logicalType: "decimal", precision: 30, scale: 2 },
    long.map((whole) => `${whole}.50`),
  ),
  [Schema.keyValue(Schema.bytes, avro("long")), pairs(bytes, fc.record({ f: long }))],
];
const OTHERS: Example[] = [
  [
    Schema.bytes,
    fc.oneof(
      bytes,
      text.map((each) => Buffer.from(each)),
    ),
  ],
  [{ ...Schema.bytes, info: Schema.string.info }, bytes],
  [Schema.string, text],
  [Schema.float, float],
  [Schema.double, double],
  [anyJson, fc.oneof(json, text)],
  [Schema.avro('"string"'), text],
  field({ type: "array", items: "float" }, fc.array(float)),
  field(["long", "double", "string", "bytes"], fc.oneof(long, double, text, bytes)),
  [Schema.keyValue(Schema.double, anyJson), pairs(double, json)],
];

/** Runs the steps of `read | produce` on one message. */
async function copy(fields: Partial<Message<Codec>>, codec: Codec, target: Codec, isRaw: boolean) {
  const output: Buffer[] = [];
  const notes: string[] = [];
  const terminal = {
    isJson: true,
    showProgress: IGNORE,
    note: (note: string) => notes.push(note),
    write: (data: Buffer) => output.push(data),
    lines: ([line = ""]: string[]) => output.push(Buffer.from(`${escapeControls(line)}\n`)),
  };
  const message = { messageId: "1:0:-1", topic: "t", publishTime: 0, properties: {}, value: codec, ...fields };
  await new Printer(terminal as unknown as Terminal, isRaw).print([message as unknown as Message<Codec>]);
  if (isRaw && notes.length > 0) return undefined;
  const parser = new Parser(target, (cause) => expect(cause).toMatch(isRaw ? /is missing/ : /valueBase64 does not/));
  const messages: Outgoing[] = [];
  for await (const lines of linesOf(output, expect.unreachable)) {
    for (const line of lines.filter((each) => !isBlank(each))) {
      messages.push(isRaw ? parser.fromValue(line) : await parser.fromJson(line));
    }
  }
  return messages.map((each) => ({ ...each, value: each.value && Buffer.from(each.value) }));
}

it.each([...EXACT, ...OTHERS])("copies every payload exactly, or warns about --raw: %#", async (schema, values) => {
  await schema.load?.();
  const codec = await createCodec(schema.info);
  const isExact = EXACT.some(([, exact]) => exact === values);
  const check = async (value: unknown): Promise<void> => {
    const data = Buffer.from(schema.encode(value));
    for (const target of [codec, RAW])
      expect(await copy({ data }, codec, target, false)).toMatchObject([{ value: data }]);
    const raw = await copy({ data }, codec, codec, true);
    if (isExact || raw !== undefined) expect(raw).toEqual([{ value: data }]);
  };
  await fc.assert(fc.asyncProperty(values, check), { numRuns: 40 });
});

it("copies the keys and properties of a message without a value", async () => {
  const check = async (key: string, orderingKey: Buffer, properties: Record<string, string>): Promise<void> => {
    const message = { data: Buffer.of(), isNull: true, key, keyBytes: Buffer.from(key), orderingKey, properties };
    expect(await copy(message, RAW, RAW, false)).toEqual([{ value: null, key, orderingKey, properties }]);
    expect(await copy(message, RAW, RAW, true)).toBeUndefined();
  };
  await fc.assert(fc.asyncProperty(text, bytes, fc.dictionary(text, text), check));
});

it("prints a definition again when another topic has the same version number", async () => {
  const printer = new Printer({ showProgress: IGNORE } as unknown as Terminal);
  const schemas: unknown[] = [];
  for (const type of ["int", "int", "long"]) {
    const message = { messageId: "", publishTime: 0, data: Buffer.of(0), value: await createCodec(avro(type).info) };
    schemas.push(printer.toJson(message as unknown as Message<Codec>));
  }
  expect(schemas.map((line) => formatJson(line).includes("definition"))).toEqual([true, false, true]);
});

it("prints the same JSON line whether or not it can reuse the payload", async () => {
  const value = await createCodec(anyJson.info);
  const lines: string[] = [];
  const terminal = { isJson: true, showProgress: IGNORE, lines: async (more: string[]) => void lines.push(...more) };
  const [printer, reference] = [
    new Printer(terminal as unknown as Terminal),
    new Printer(terminal as unknown as Terminal),
  ];
  const decoy = ',"value":0';
  const fields = { messageId: "", publishTime: 0, key: decoy, properties: { a: decoy, value: "0" }, value };
  const check = async (payload: string, version: bigint): Promise<void> => {
    const schemaVersion = Buffer.alloc(8);
    schemaVersion.writeBigInt64BE(version);
    const message = { ...fields, data: Buffer.from(payload), schemaVersion } as unknown as Message<Codec>;
    await printer.print([message]);
    expect(lines.at(-1)).toBe(formatJson(reference.toJson(message)));
    expect(lines.at(-1)).toContain(`"version":${version}}`);
  };
  await fc.assert(fc.asyncProperty(json, fc.oneof(long, fc.constant(0n)), check));
});
