import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { formatValue } from "../src/internal/format-value.ts";

class Money {
  readonly #cents = 450;
  get cents(): number {
    return this.#cents;
  }
}

class Page {
  readonly items = [1];
  *[Symbol.iterator](): Iterator<number> {
    yield* this.items;
  }
}

const withField = (name: string, value: unknown): object => ({ [name]: value });

it.each<[string, unknown]>([
  ["Map", new Map([["tea", 2]])],
  ["Map", Object.assign(new Map(), { name: "stock" })],
  ["Map", runInNewContext("new Map()")],
  ["Map", { toJSON: () => new Map() }],
  ["Set", new Set(["tea"])],
  ["Error", new RangeError("no tea")],
  ["Error", Object.assign(new Error("no tea"), { code: "EMPTY" })],
  ["Error", runInNewContext("new Error('no tea')")],
  ["DOMException", new DOMException("no tea")],
  ["Promise", Promise.resolve(1)],
  ["Promise", runInNewContext("Promise.resolve(1)")],
  ["Promise", withField("then", () => {})],
  ["RegExp", /tea/],
  ["ArrayBuffer", new ArrayBuffer(1)],
  ["Headers", new Headers({ a: "b" })],
  ["URLSearchParams", new URLSearchParams("a=b")],
  ["Blob", new Blob(["tea"])],
  ["Array Iterator", [1].values()],
  ["Generator", new Page()[Symbol.iterator]()],
  ["Money", new Money()],
  ["NaN", Number.NaN],
  ["NaN", { toJSON: () => Number.NaN }],
  ["-Infinity", Number.NEGATIVE_INFINITY],
  ["Invalid Date", new Date("tea")],
  ["Invalid Date", runInNewContext("new Date('tea')")],
  ["Invalid Date", { toJSON: () => null, valueOf: () => Number.NaN }],
])("refuses and names %s (%#)", (kind, part) => {
  expect(() => formatValue(part)).toThrow(`JSON cannot store the value (${kind})`);
  expect(() => formatValue({ id: 1n, rows: [null, { part }] })).toThrow(`JSON cannot store rows.1.part (${kind})`);
});

it("refuses a function or symbol in an array, and a cycle", () => {
  expect(() => formatValue([1, () => {}])).toThrow("1 (function)");
  expect(() => formatValue([Symbol()])).toThrow("0 (symbol)");
  const cycle: unknown[] = [];
  cycle.push(cycle);
  expect(() => formatValue(cycle)).toThrow("circular");
});

it("suggests await for a promise", () => {
  expect(() => formatValue({ user: Promise.resolve() })).toThrow("user (Promise); await it");
});

it.each<unknown>([
  {},
  [[], null, undefined, -0, "null", "{}"],
  { absent: undefined, method() {}, constructor: "a field", ...withField("then", "later") },
  Object.create(null),
  Object.create({ inherited: new Map() }),
  runInNewContext("({ empty: {}, list: [], at: new Date(0) })"),
  new (class Ping {})(),
  new Page(),
  new Date(0),
  new URL("pulsar://localhost"),
  Buffer.from("tea"),
  new Uint8Array(),
  Object(1),
  { toJSON: () => null },
  { stock: new Map(), toJSON: () => ({ stock: [] }) },
  Object.assign(new Map(), { toJSON: () => [] }),
  Object.assign(new Error(), { message: "no tea" }),
])("writes what JSON.stringify writes when nothing is lost (%#)", (part) => {
  expect(formatValue({ part })).toBe(JSON.stringify({ part }));
});
