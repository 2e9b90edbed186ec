import { expect, it } from "vitest";
import { generateDefinition } from "../src/generate/definition-source.ts";
import { parseDefinition } from "../src/messages/codec.ts";
import { checkJson } from "../src/messages/java-json.ts";
import { splitValues } from "../src/messages/json-text.ts";

const JAVA = { __alwaysAllowNull: "true" };
const INSTANT = { type: "long", logicalType: "timestamp-micros" };
const COLOR = { type: "enum", name: "Color", symbols: ["RED", "GREEN"] };
const LINE = { type: "record", name: "Line", fields: [{ name: "unitPrice", type: "long" }] };
const MAP = { type: "map", values: "string" };

const nullable = (name: string, type: unknown) => ({ name, type: ["null", type], default: null });

function infoOf(fields: object[], properties: Record<string, string> = JAVA) {
  const schemaData = Buffer.from(JSON.stringify({ type: "record", name: "Event", namespace: "shop", fields }));
  return { name: "", type: "JSON", schemaData, properties } as const;
}

/** Returns the lines of the validators' fields, without the usual modifiers. */
function fieldsOf(fields: object[], samples: string, properties?: Record<string, string>): string[] {
  const { lines } = generateDefinition({
    name: "t",
    version: 0n,
    info: infoOf(fields, properties),
    samples: splitValues(samples),
  });
  return lines
    .slice(
      0,
      lines.findIndex((line) => line.startsWith("const ownerSchema")),
    )
    .filter((line) => /^ {2}\S+: /.test(line))
    .map((line) =>
      line
        .trim()
        .replace(".nullish()", "")
        .replace(/,(?= \/\/|$)/, ""),
    );
}

it.each([
  ["seconds", INSTANT, "1777630530.123000000", "instant"],
  ["whole seconds", INSTANT, "1777630530", "instant // unconfirmed"],
  ["milliseconds", INSTANT, "1777630530123", "z.int()"],
  ["microseconds", INSTANT, "1777630530123000", "z.union([z.number(), z.bigint()]) // unconfirmed"],
  ["a custom time format", INSTANT, '"01.05.2026 10:15"', "z.string() // unconfirmed"],
  ["an enum with other names", COLOR, '"red"', "z.string() // unconfirmed"],
  ["a double that is not finite", "double", '"NaN"', 'z.union([z.number(), z.enum(["NaN", "Infinity", "-Infinity"])])'],
  ["a list with null", { type: "array", items: "int" }, "[1,null]", "z.array(z.int32().nullable())"],
  ["an empty list", { type: "array", items: INSTANT }, "[]", "z.array(instant) // unconfirmed"],
  ["an interface", { type: "record", name: "Payment", fields: [] }, '{"card":"4111"}', "z.unknown()"],
  ["a class that is written as a string", LINE, '"5 EUR"', "z.string() // unconfirmed"],
])("maps %s", (_, type, sample, expected) => {
  expect(fieldsOf([nullable("v", type)], `{"v":${sample}}`)).toEqual([`v: ${expected}`]);
});

it("keeps the unit of a timestamp that a client other than Java writes as a number", () => {
  const fields = [nullable("at", { type: "long", logicalType: "timestamp-millis" })];
  expect(fieldsOf(fields, '{"at":1777630530123}', {})).toEqual(["at: z.int64()"]);
});

it("finds the snake_case names of a record from any of its uses", () => {
  const fields = [nullable("firstLine", LINE), nullable("lastLine", "Line")];
  expect(fieldsOf(fields, '{"last_line":{"unit_price":1}}')).toEqual([
    "unit_price: z.int64()",
    "last_line: Line",
    "firstLine: Line // unconfirmed",
  ]);
});

it("requires a renamed primitive, and drops its name in the schema", () => {
  expect(fieldsOf([{ name: "totalCents", type: "long" }], '{"amount":5}')).toEqual([
    "amount: z.int64() // unconfirmed",
  ]);
});

it("confirms neither name if producers disagree on one", () => {
  expect(fieldsOf([{ name: "totalCents", type: "long" }], '{"total_cents":1} {"totalCents":2}')).toEqual([
    "total_cents: z.int64().optional() // unconfirmed",
    "totalCents: z.int64().optional() // unconfirmed",
  ]);
});

it("finds a subclass's name and a renamed field beside a map that no sample has", () => {
  const fields = [nullable("id", "int"), nullable("reference", "string"), nullable("meta", MAP)];
  const found = fieldsOf(fields, '{"type":"a","id":1,"ref":"a"} {"type":"b","id":2}');
  expect(found.map((line) => line.split(":")[0])).toEqual(["type", "id", "ref", "reference", "meta"]);
});

it("does not take a getter's number for a time that no sample has", () => {
  expect(fieldsOf([nullable("shippedAt", INSTANT)], '{"total":19.90}')).toEqual([
    "total: z.number().nullable() // unconfirmed",
    "shippedAt: instant // unconfirmed",
  ]);
});

it.each([
  ["an any-getter", [nullable("attributes", MAP)], '{"alice":"a"} {"bob":"b"}'],
  ["a map that is the whole value", [nullable("m", { type: "map", values: "int" })], '{"alice":1} {"alice":2,"bob":3}'],
  ["an any-getter that the schema omits", [nullable("id", "string")], '{"id":"a","alice":"a"} {"id":"b","bob":"b"}'],
  ["a map under another name", [nullable("line", LINE)], '{"byUser":{"alice":1}}'],
  [
    "many unknown keys",
    [nullable("id", "string")],
    JSON.stringify(Object.fromEntries([...Array(30).keys()].map((n) => [`alice${n}`, 1]))),
  ],
  ["a key that is not a name", [nullable("id", "string")], '{"alice@example.com":1}'],
])("prints no keys that may be data: %s", (_, fields, samples) => {
  const { lines } = generateDefinition({ name: "t", version: 0n, info: infoOf(fields), samples: splitValues(samples) });
  expect(lines.join("\n")).not.toMatch(/alice|bob/);
  expect(lines).toContain("export const Event = z.looseObject({");
});

it("prints the definition of a primitive schema", () => {
  const info = { name: "", type: "LOCAL_DATE", schemaData: new Uint8Array(), properties: {} } as const;
  const { lines } = generateDefinition({ name: "due-days", version: 0n, info, samples: [] });
  expect(lines.slice(-4)).toEqual([
    "export const dueDays = defineTopic({",
    '  name: "due-days",',
    "  schema: Schema.localDate,",
    "});",
  ]);
});

it("says what to do with a JSON Schema", () => {
  const info = { ...infoOf([]), schemaData: Buffer.from('{"type":"object"}') };
  expect(() => generateDefinition({ name: "t", version: 0n, info, samples: [] })).toThrow("avroDefinition: false");
});

it("lets produce send an object for the pairs of the usual Java client", () => {
  const namespace = "org.apache.pulsar.shade.org.apache.avro.reflect";
  const pair = { type: "record", name: "PairLongString", namespace, fields: [{ name: "value", type: "string" }] };
  const schema = parseDefinition(infoOf([nullable("shelves", { type: "array", items: pair })]));
  expect(() => checkJson(schema, { shelves: { 7: "a" } }, () => {})).not.toThrow();
});
