import { describe, expect, it } from "vitest";
import { isPortablePattern } from "../../../src/consumer/multi-topics/portable-pattern.ts";
import { parseTopicsPattern } from "../../../src/consumer/multi-topics/topics-pattern.ts";

const matching = (pattern: RegExp | string, topics: readonly string[]): string[] => {
  const { matches } = parseTopicsPattern(pattern);
  return topics.filter((topic) => matches(topic));
};

const T = "persistent://public/default/";

describe("parseTopicsPattern", () => {
  it.each<[RegExp | string, string, string | undefined]>([
    ["persistent://a/b/orders-.*", "a/b", "persistent"],
    ["non-persistent://a/b/.*", "a/b", "non-persistent"],
    ["a/b/orders-.*", "a/b", undefined],
    ["orders-.*", "public/default", undefined],
    [/^persistent:\/\/a\/b-1\/x.*$/, "a/b-1", "persistent"],
    [/a\/b\/[x/]+/, "a/b", undefined],
  ])("extracts the namespace and domain of %s", (pattern, namespace, domain) => {
    expect(parseTopicsPattern(pattern)).toMatchObject({ namespace, domain });
  });

  it("matches the whole name, ignoring the domain and partition suffix", () => {
    const topics = [`${T}a`, `${T}a-partition-3`, `${T}ab`, `${T}xa`, "persistent://public/other/a", `non-${T}a`];
    const expected = [`${T}a`, `${T}a-partition-3`, `non-${T}a`];
    for (const pattern of ["a", `${T}a`, "public/default/a", `^${T}a$`, /^a$/, /persistent:\/\/public\/default\/a/]) {
      expect(matching(pattern, topics)).toEqual(expected);
    }
    expect(matching("a|ab", topics)).toEqual([...expected.slice(0, 2), `${T}ab`, `non-${T}a`]);
    expect(matching("a-partition-3", topics)).toEqual([]);
  });

  it.each<[RegExp | string, string, boolean]>([
    ["a-(b|c)", "a-c", true],
    ["a-.*|a-c", "a-c-partition-1", true],
    [`${T}a\\.c|.*`, "a.c", true],
    ["a.c", "a.c", true],
    [/A-C|.*/i, "a-c", true],
    ["a-.*", "a-c", false],
    ["a-[c\\]]", "a-c", false],
    ["a-\\w", "a-c", false],
    ["a-\\p{L}", "a-c", false],
  ])("says whether %s spells out %s", (pattern, topic, expected) => {
    expect(parseTopicsPattern(pattern).spellsOut(`${T}${topic}`)).toBe(expected);
  });

  it("keeps matching flags and rejects search flags", () => {
    expect(matching(/A/i, [`${T}a`])).toEqual([`${T}a`]);
    expect(matching(/.{1}/u, [`${T}😀`])).toEqual([`${T}😀`]);
    for (const flag of ["g", "m", "y", "d"]) {
      expect(() => parseTopicsPattern(new RegExp("a", flag))).toThrow("no flags other than i, s, u and v");
    }
  });

  it.each([
    ["a/.*/c", "literal tenant and namespace"],
    [".*/b/c", "literal tenant and namespace"],
    ["a/b", "tenant/namespace/topic"],
    ["persistent://c", "tenant/namespace/topic"],
    ["a/b/(c", "a valid regular expression"],
  ])("rejects %s", (pattern, reason) => {
    expect(() => parseTopicsPattern(pattern)).toThrow(reason);
  });

  it("returns a broker pattern without the domain, and only if it is portable", () => {
    expect(parseTopicsPattern(`^${T}orders-\\d+$`).brokerPattern).toBe("public/default/orders-\\d+");
    expect(parseTopicsPattern("a|b").brokerPattern).toBe("public/default/(?:a|b)");
    expect(parseTopicsPattern(/a/i).brokerPattern).toBeUndefined();
    expect(parseTopicsPattern("(?!x).*").brokerPattern).toBeUndefined();
    expect(matching("(?!x).*", [`${T}x1`, `${T}y`])).toEqual([`${T}y`]);
    expect(matching("a\\$", [`${T}a$`, `${T}a`])).toEqual([`${T}a$`]);
  });
});

describe("a pattern string in Java's syntax", () => {
  const NAMES = ["a", "b", "A", "1", "é", "😀", "-", "]", "a.b", "axb", "a-b", "ab", "Qa", "az"];

  // The matches are those of java.util.regex and RE2/J, where each accepts the pattern.
  it.each<[string, string[]]>([
    [String.raw`\Qa.b\E`, ["a.b"]],
    [String.raw`\Qa.b`, ["a.b"]],
    [String.raw`a\Q.\E?b`, ["a.b", "ab"]],
    [String.raw`[\Qa-b\E]`, ["a", "b", "-"]],
    [String.raw`\\Qa`, []],
    [String.raw`\p{Alpha}`, ["a", "b", "A"]],
    [String.raw`\P{Alpha}`, ["1", "é", "😀", "-", "]"]],
    [String.raw`[\p{Upper}\p{Digit}-]`, ["A", "1", "-"]],
    [String.raw`\p{Punct}`, ["-", "]"]],
    [String.raw`\pL`, ["a", "b", "A", "é"]],
    [String.raw`\p{Ll}`, ["a", "b", "é"]],
    [String.raw`a\z`, ["a"]],
    [String.raw`a\Z|b`, ["a"]],
    [String.raw`\x{1F600}`, ["😀"]],
    ["(?i)a", ["a", "A"]],
    ["[]a]", ["a", "]"]],
    ["[^-a-zA\\d]", ["é", "😀", "]"]],
    [String.raw`a\-b`, ["a-b"]],
    [String.raw`a[\w-.]b`, ["a.b", "axb", "a-b"]],
    [String.raw`\_?\:?]`, ["]"]],
  ])("matches %s as Java does", (pattern, expected) => {
    const topics = NAMES.map((name) => `${T}${name}`);
    expect(matching(`${T}${pattern}`, topics)).toEqual(expected.map((name) => `${T}${name}`));
  });

  it("may quote or anchor the whole name", () => {
    for (const pattern of [String.raw`\Q${T}a.b\E`, String.raw`\A${T}a\.b\z`, String.raw`\Aa\.b`, "(?i)A[.]B"]) {
      expect(matching(pattern, [`${T}a.b`, `${T}axb`])).toEqual([`${T}a.b`]);
    }
  });

  it("sends the broker only what means the same there", () => {
    expect(parseTopicsPattern(String.raw`a/b/\Qx.\E\p{Digit}+\z`).brokerPattern).toBe("a/b/x\\.[0-9]+");
    for (const pattern of ["(?i)a", "a/b/[^://]+", /a\/b\/[a&&b]/, /\p{L}/u]) {
      expect(parseTopicsPattern(pattern).brokerPattern).toBeUndefined();
    }
  });

  it.each([
    ["[a-z&&[^b]]", "&& in a character class"],
    ["[a[0-9]]", "a class within a class"],
    ["[[:alpha:]]+", "a class within a class"],
    [String.raw`[\P{Alpha}]`, "in a character class"],
    [String.raw`a\h`, String.raw`\h is not supported`],
    [String.raw`\Ga\R`, String.raw`\G is not supported`],
    [String.raw`\p{javaLowerCase}`, "Invalid property name"],
    [String.raw`\0141`, "Invalid decimal escape"],
    ["a.*+", "Nothing to repeat"],
    ["(?>a)", "Invalid group"],
    ["a(?i)b", "Invalid group"],
    ["a)|(b", "Unmatched"],
  ])("rejects %s", (pattern, reason) => {
    expect(() => parseTopicsPattern(`${T}${pattern}`)).toThrow(reason);
  });
});

describe("system topics", () => {
  it("never match, unlike other names that start with two underscores", () => {
    const snapshots = ["", "_segments", "_indexes"].map((suffix) => `__transaction_buffer_snapshot${suffix}`);
    const system = ["__change_events", ...snapshots, "a-partition-0-s__transaction_pending_ack"];
    const own = [
      "__mine",
      "__change_events_2",
      "my__change_events",
      "__transaction_log_1",
      "transaction_coordinator_assign",
    ];
    const full = (names: string[]): string[] => names.flatMap((name) => [`${T}${name}`, `${T}${name}-partition-0`]);
    expect(matching(".*", full([...system, ...own]))).toEqual(full(own));
    const coordinator = ["transaction_coordinator_assign-partition-0", "__transaction_log_1"];
    expect(
      matching(
        "pulsar/system/.*",
        coordinator.map((name) => `persistent://pulsar/system/${name}`),
      ),
    ).toEqual([]);
  });
});

describe("isPortablePattern", () => {
  it.each(["a/b/c", ".*", "x+?", "[a-z0-9_.-]+", "[^/]+", "(?:a|b)(c)?", "\\d{2,3}", "a\\.b\\-c", "\\w{4}", "[\\d.]"])(
    "accepts %s",
    (source) => expect(isPortablePattern(source)).toBe(true),
  );

  it.each([
    "(?=a)b",
    "(?<!a)b",
    "(?<n>a)",
    "(a)\\1",
    "\\bx",
    "a^b",
    "\\s",
    "\\u{61}",
    "[[a]",
    "[a&&b]",
    "\\p{L}",
    "a{,2}",
    "a{02}",
    "a{1,02}",
  ])("rejects %s", (source) => expect(isPortablePattern(source)).toBe(false));
});
