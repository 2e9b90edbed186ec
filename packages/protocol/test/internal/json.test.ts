import fc from "fast-check";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { formatJson, parseJson, toJsonText } from "../../src/internal/json.ts";
import { unlessThrown } from "../../src/internal/unless-thrown.ts";

describe("JSON", () => {
  it("keeps the digits of an integer at every offset", () => {
    for (let offset = 0; offset < 40; offset++) {
      expect(parseJson(`${" ".repeat(offset)}9007199254740993`)).toBe(9_007_199_254_740_993n);
      const json = `["${"1".repeat(offset)}",12,-9007199254740993]`;
      expect(formatJson(parseJson(json))).toBe(json);
    }
  });

  it("makes bigints of the integers that the caller selects", () => {
    const json = "[9007199254740991,100000000000000000000,9007199254740993,9007199254740993.0]";
    expect(parseJson(json)).toEqual([2 ** 53 - 1, 1e20, 2n ** 53n + 1n, 2 ** 53]);
    expect(parseJson(json, "unsafe")).toEqual([2 ** 53 - 1, 10n ** 20n, 2n ** 53n + 1n, 2 ** 53]);
    expect(parseJson(json, "none")).toEqual(JSON.parse(json));
  });

  it("parses the output of JSON.stringify like JSON.parse, and finds an error after it", () => {
    const property = fc.property(fc.json(), (json) => {
      expect(parseJson(`[${json},9007199254740993]`)).toEqual([JSON.parse(json), 2n ** 53n + 1n]);
      expect(() => parseJson(`${json}?`)).toThrow(`line 1, column ${json.length + 1}: expected the end`);
    });
    fc.assert(property, { seed: 1 });
  });

  it("finds a long between any JSON values, but not in a string or a decimal", () => {
    const decoys = String.raw`["a:9007199254740993","\",9007199254740993","\\",0.9007199254740993,9007199254740993e1]`;
    const property = fc.property(fc.json(), fc.bigInt({ min: 2n ** 53n }), (json, long) => {
      const text = `[${json},${long},${decoys},{"a":[-${long}]},${json}]`;
      const other = parseJson(json, "unsafe");
      expect(parseJson(text, "unsafe")).toEqual([other, long, JSON.parse(decoys), { a: [-long] }, other]);
    });
    fc.assert(property, { seed: 1 });
  });

  it("finds a long after any number of tokens", () => {
    for (const count of [48, 49, 50, 300_000]) {
      const items = parseJson(`[${'"a",1,'.repeat(count)}9007199254740993]`) as unknown[];
      expect(items.at(-1)).toBe(9_007_199_254_740_993n);
    }
  });

  it("skips a byte order mark", () => {
    expect(parseJson('\uFEFF["\uFEFF"]')).toEqual(["\uFEFF"]);
    expect(parseJson("\uFEFF9007199254740993")).toBe(2n ** 53n + 1n);
  });

  it.each([
    ["", "incomplete JSON at line 1, column 1: expected a value"],
    ['{\r\n  "key": secret\r\n}', "invalid JSON at line 2, column 10: expected a value"],
    ['{"a":[],\n}', "invalid JSON at line 2, column 1: expected a property name in double quotes"],
    ["{9007199254740993 :1}", "invalid JSON at line 1, column 2: expected a property name in double quotes"],
    ['\uFEFF{"a" 1}', 'invalid JSON at line 1, column 6: expected ":"'],
    ["[9007199254740993}", 'invalid JSON at line 1, column 18: expected "," or "]"'],
    ["[09007199254740993]", 'invalid JSON at line 1, column 3: expected "," or "]"'],
    ['"C:\\keys"', "invalid JSON at line 1, column 4: expected a closing quote or a valid escape sequence"],
    ["{},{}", "invalid JSON at line 1, column 3: expected the end of the input"],
  ])("locates the error in %j without quoting it", (json, message) => {
    expect(() => parseJson(json)).toThrow(new SyntaxError(message));
  });

  it("locates an error in deeply nested input", () => {
    expect(() => parseJson("[".repeat(50_000))).toThrow("column 50001");
  });
});

const ID = 2n ** 63n - 1n;

function afterValuesWithout(): void {
  formatJson("x".repeat(30_000));
}

/** Enough values to make up for any long one before them. */
function afterValuesWith(): void {
  for (let count = 0; count < 200; count++) formatJson(ID);
}

describe.each([
  ["with", afterValuesWith, 1],
  ["without", afterValuesWithout, 2],
])("after values %s a bigint", (_, prepare, passes) => {
  beforeEach(prepare);

  it.each<[unknown, string | undefined]>([
    [
      { id: ID, list: [-ID, 0n, "1"], at: new Date(0) },
      `{"id":${ID},"list":[-${ID},0,"1"],"at":"1970-01-01T00:00:00.000Z"}`,
    ],
    [{ toJSON: () => ({ id: ID }) }, `{"id":${ID}}`],
    [{ toJSON: () => [formatJson(ID), ID] }, `["${ID}",${ID}]`],
    [{ id: 1, missing: undefined, text: "$1" }, '{"id":1,"text":"$1"}'],
    [undefined, undefined],
  ])("formats value %#", (value, json) => {
    expect(toJsonText(value)).toBe(json);
  });

  it(`reads a value with a bigint ${passes} times, and one without it once`, () => {
    const toJSON = vi.fn(() => 1);
    formatJson([{ toJSON }, 1]);
    expect(toJSON).toHaveBeenCalledTimes(1);
    formatJson([{ toJSON }, ID]);
    expect(toJSON).toHaveBeenCalledTimes(1 + passes);
  });

  it("throws the value's own error, even if a second attempt would succeed", () => {
    const error = new RangeError("not yet");
    const toJSON = vi.fn().mockImplementationOnce(() => {
      throw error;
    });
    expect(() => formatJson([{ toJSON }])).toThrow(error);
  });

  it("rejects a cycle behind a bigint", () => {
    const cycle: unknown[] = [ID];
    cycle.push(cycle);
    expect(() => formatJson(cycle)).toThrow(/circular/);
  });

  it("accepts the depth that JSON.stringify accepts", () => {
    const deep: unknown = JSON.parse("[".repeat(20_000) + "]".repeat(20_000));
    expect(unlessThrown(() => formatJson(deep))).toBe(unlessThrown(() => JSON.stringify(deep)));
  });
});

it("stops using a replacer once values have no bigints", () => {
  afterValuesWith();
  for (let count = 0; count < 30; count++) formatJson("x".repeat(1000));
  using stringify = vi.spyOn(JSON, "stringify");
  formatJson(1);
  expect(stringify.mock.calls).toEqual([[1]]);
});
