// Generates the source code of validators, each with values that are meant to match it.
import type { Syntax } from "./syntax.ts";

export interface Generated {
  readonly source: string;
  /** Returns a new value on each call. */
  readonly value: () => unknown;
}

const AT = "2026-01-02T03:04:05.678Z";
const dates = [new Date(AT), new Date(86_400_000)];
const SCALARS: Readonly<Partial<Record<keyof Syntax, readonly unknown[]>>> = {
  string: ["", "tea", AT],
  short: ["tea"],
  number: [0, 7, 0.5, 1e18],
  small: [0, 3],
  boolean: [true, false],
  date: dates,
  bigint: [0n, 7n, 2n ** 63n - 1n],
  bigLiteral: [7n],
  unknown: [null, AT, 7, { a: AT }],
  coercedDate: dates,
  coercedNumber: [0, 7],
  parsedDate: dates,
  onlyParsedDate: [AT],
  customDate: dates,
  dateInstance: dates,
};
const WRAPPERS = [
  "preprocess",
  "pipe",
  "customPipe",
  "transform",
  "refine",
  "lazy",
  "lazyByValue",
  "fallback",
] as const;

/** @param random returns a number from 0 to below 1 */
export function generate(syntax: Syntax, random: () => number): Generated {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
  const some = (item: Generated): unknown[] => Array.from({ length: pick([0, 1, 2]) }, item.value);
  const fill = (name: keyof Syntax, a: Generated, b = a, key = ""): string =>
    syntax[name].replace(/\$[ABKV]/g, (mark) => {
      if (mark === "$V") return `(${sourceOf(a.value())})`;
      return mark === "$K" ? key : (mark === "$A" ? a : b).source;
    });

  function scalar(): Generated {
    const name = pick([...Object.keys(SCALARS), "date", "date", "bigint", "string"]) as keyof Syntax;
    return { source: syntax[name], value: () => pick(SCALARS[name] ?? []) };
  }

  function object(depth: number): Generated {
    const fields = pick([["a"], ["a", "b"], ["b", "c"], ["a", "b", "c"]]).map((key) => {
      const [presence, type] = [pick(["required", "required", "optional", "default"] as const), any(depth - 1)];
      return { key, type, source: fill(presence, type, type, key), mayLack: presence !== "required" };
    });
    const value = (): unknown =>
      Object.fromEntries(
        fields.flatMap(({ key, type, mayLack }) => (mayLack && random() < 0.3 ? [] : [[key, type.value()]])),
      );
    const list = { source: fields.map(({ source }) => source).join(", "), value };
    return { source: fill(pick(["object", "object", "strictObject", "looseObject"] as const), list), value };
  }

  function any(depth: number): Generated {
    if (depth <= 0 || random() < 0.2) return scalar();
    if (random() < 0.2) return object(depth);
    const [a, b] = random() < 0.2 ? [object(depth - 1), object(depth - 1)] : [any(depth - 1), any(depth - 1)];
    const [name, value] = pick<[keyof Syntax, () => unknown]>([
      [pick(WRAPPERS), a.value],
      [pick(WRAPPERS), a.value],
      [pick(WRAPPERS), a.value],
      ["nullable", () => pick([a.value(), null])],
      ["nullable", () => pick([a.value(), null])],
      ["array", () => some(a)],
      ["record", () => Object.fromEntries(some(a).entries())],
      ["tuple", () => [a.value(), b.value()]],
      ["tupleWithRest", () => [a.value(), ...some(b)]],
      ["union", () => pick([a, b]).value()],
      ["union", () => pick([a, b]).value()],
      ["union", () => pick([a, b]).value()],
      [
        "tagged",
        () =>
          pick([
            { is: "a", a: a.value() },
            { is: "b", a: b.value() },
          ]),
      ],
      ["intersection", () => ({ a: a.value(), b: b.value() })],
    ]);
    return { source: fill(name, a, b), value };
  }

  return random() < 0.8 ? object(pick([2, 3, 4])) : any(3);
}

function sourceOf(value: unknown): string {
  if (value instanceof Date) return `new Date(${value.getTime()})`;
  if (typeof value === "bigint") return `${value}n`;
  if (Array.isArray(value)) return `[${value.map(sourceOf).join()}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  return `{${Object.entries(value)
    .map(([key, field]) => `"${key}":${sourceOf(field)}`)
    .join()}}`;
}
