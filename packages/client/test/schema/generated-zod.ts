// Generates Zod schemas, each with values that mostly match it.
import fc from "fast-check";
import { z } from "zod";

export interface Generated {
  readonly schema: z.ZodType;
  readonly values: fc.Arbitrary<unknown>;
}

class LocalDate extends Date {
  override toISOString(): string {
    return "today";
  }
}

const strings = fc.constantFrom("", "a", " a ", "abcd", "\ud800", "2026-01-31T00:00:00.000Z", " https://a.example/\tb");
const numbers = fc.constantFrom(0, -0, 1, -7, 0.5, 2 ** 53, -(2 ** 60), 1e21);
const bigints = fc.constantFrom(0n, -5n, 2n ** 53n + 1n, 10n ** 30n);
const dates = fc.oneof({ arbitrary: fc.date({ noInvalidDate: true }), weight: 9 }, fc.constant(new LocalDate(0)));
const faults = fc.oneof(
  fc.constantFrom<unknown>(null, undefined),
  strings,
  numbers,
  bigints,
  fc.constantFrom<unknown>(Number.NaN, true, [], [1], {}, { length: 1 }, new Date(Number.NaN), { toJSON: () => 1 }),
  fc.constantFrom("2026-02-30T00:00:00Z", "2026-02-28T25:00:00Z", "2026-03-01T00:30:00+01:00", "2026-03-01"),
);

const of = (values: fc.Arbitrary<unknown>, ...schemas: z.ZodType[]): Generated[] =>
  schemas.map((schema) => ({ schema, values }));

const PURE_LEAVES = [
  ...of(strings, z.string(), z.string().min(1).max(3), z.string().regex(/a/g), z.iso.datetime(), z.enum(["a", ""])),
  ...of(numbers, z.number(), z.int().nonnegative(), z.number().multipleOf(0.5), z.literal([0, 1, null])),
  ...of(bigints, z.bigint(), z.int64(), z.bigint().positive()),
  ...of(dates, z.date(), z.date(), z.date(), z.date().min(new Date(0)), z.coerce.date()),
  ...of(faults, z.coerce.string(), z.coerce.number(), z.coerce.boolean(), z.coerce.bigint(), z.coerce.date(), z.null()),
];

const OTHER_LEAVES = [
  ...of(
    strings,
    z.string().trim(),
    z.string().min(3).trim(),
    z.url(),
    z.string().overwrite((text) => `${text}!`),
  ),
  ...of(
    numbers,
    z.literal([2 ** 53, 1]),
    z.number().transform((n) => n * 2),
    z.preprocess((n) => [n], z.any()),
  ),
  ...of(
    numbers,
    z.number().refine((n) => Object.is(n, -0)),
    z.number().check((context) => void context.value++),
  ),
  ...of(bigints, z.literal(0n), z.union([z.number(), z.bigint()])),
  ...of(dates, z.date().catch(new Date(0)), z.union([z.string().max(3), z.date()])),
  ...of(faults, z.any(), z.unknown(), z.nan(), z.undefined(), z.literal(undefined)),
];

const orElse = (values: fc.Arbitrary<unknown>, other: unknown): fc.Arbitrary<unknown> =>
  fc.oneof(values, fc.constant(other));

function wrapped({ schema, values }: Generated, seed: number): Generated[] {
  const [fallback] = fc.sample(fc.oneof(values, values, faults), { seed, numRuns: 1 });
  const record = fc.dictionary(fc.constantFrom("a", "b", "1", "__proto__"), values, { maxKeys: 2 });
  return [
    ...of(orElse(values, undefined), schema.optional(), schema.exactOptional(), schema.prefault(fallback)),
    ...of(
      orElse(values, undefined),
      schema.default(fallback),
      schema.default(() => fallback),
    ),
    ...of(orElse(values, null), schema.nullable(), schema.nullish()),
    ...of(
      values,
      schema.readonly(),
      schema.refine((value) => value !== fallback),
    ),
    ...of(fc.array(values, { maxLength: 3 }), z.array(schema), z.array(schema).min(1).max(2)),
    ...of(
      record,
      z.record(z.string(), schema),
      z.record(z.enum(["a"]), schema),
      z.looseRecord(z.string().regex(/a/), schema),
    ),
  ];
}

function combined(a: Generated, b: Generated): Generated[] {
  const shape = { a: a.schema, b: b.schema };
  const fields = fc.record({ a: a.values, b: b.values });
  const branches = [
    z.object({ type: z.literal("a"), a: a.schema }),
    z.object({ type: z.enum(["b", "c"]), a: b.schema }),
  ] as const;
  const tagged = (type: string, { values }: Generated): fc.Arbitrary<unknown> => values.map((a) => ({ type, a }));
  return [
    ...of(fields, z.object(shape), z.object(shape), z.strictObject(shape), z.object(shape).partial()),
    ...of(
      fields,
      z.object({ a: a.schema }),
      z.looseObject({ a: a.schema }),
      z.object({ a: a.schema }).catchall(b.schema),
    ),
    ...of(fc.record({ valueOf: a.values }), z.object({ valueOf: a.schema })),
    ...of(fc.oneof(tagged("a", a), tagged("c", b)), z.discriminatedUnion("type", branches), z.union(branches)),
  ];
}

function schemasOf(depth: number): fc.Arbitrary<Generated> {
  const leaves = fc.oneof({ arbitrary: fc.constantFrom(...PURE_LEAVES), weight: 5 }, fc.constantFrom(...OTHER_LEAVES));
  if (depth === 0) return leaves;
  const parts = schemasOf(depth - 1);
  const wrappers = fc.tuple(parts, fc.integer()).chain(([part, seed]) => fc.constantFrom(...wrapped(part, seed)));
  const pairs = fc.tuple(parts, parts).chain(([a, b]) => fc.constantFrom(...combined(a, b)));
  return fc.oneof(leaves, wrappers, wrappers, pairs);
}

/** Objects, because only a record has an Avro definition with defaults. */
export const generatedSchemas: fc.Arbitrary<Generated> = fc.tuple(schemasOf(3), schemasOf(1)).map(([a, b]) => ({
  schema: z.object({ a: a.schema, b: b.schema }),
  values: fc.record({ a: a.values, b: b.values }),
}));

/** Replaces or removes one part of each value. */
export function withFaults(values: fc.Arbitrary<unknown>): fc.Arbitrary<unknown> {
  const damage = (value: unknown, [step, ...steps]: number[], fault: unknown): unknown => {
    const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
    if (step === undefined || entries.length === 0) return fault;
    const damaged = entries.map(([key, part], index) => {
      return [key, index === step % entries.length ? damage(part, steps, fault) : part] as const;
    });
    if (Array.isArray(value)) return damaged.map(([, part]) => part);
    return Object.fromEntries(damaged.filter(([, part]) => part !== undefined));
  };
  const paths = fc.array(fc.nat(5), { minLength: 1, maxLength: 4 });
  return fc.tuple(values, paths, faults).map(([value, path, fault]) => damage(value, path, fault));
}
