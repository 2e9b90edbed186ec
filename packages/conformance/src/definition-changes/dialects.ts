// Each library's syntax. Validators are generated as source code, so that a failure shows what a user would write.
import type { Presence, Scalar } from "./shape.ts";

/** In these templates, `$T` is the inner type or list, and `$ID` is the name of a constant. */
export interface Dialect {
  readonly scalars: Readonly<Record<Scalar, string>>;
  readonly types: Readonly<
    Record<"tag" | "array" | "record" | "tuple" | "union" | "intersection" | "object" | "tree" | "shared", string>
  >;
  readonly reference: string;
  /** `$K` is the key, `$V` a value, and `$F` a function that returns one. */
  readonly fields: Readonly<Record<Presence, readonly string[]>>;
}

export const zod: Dialect = {
  scalars: {
    string: "z.string()",
    id: "z.string()",
    int: "z.int()",
    number: "z.number()",
    boolean: "z.boolean()",
    literal: 'z.literal("red")',
    enum: 'z.enum(["red", "green"])',
    date: "z.date()",
    coercedDate: "z.coerce.date()",
    bigint: "z.bigint()",
    stringOrInt: "z.union([z.string(), z.int()])",
    trimmed: "z.string().trim()",
    transformed: "z.string().transform((s) => s.toLowerCase())",
    unknown: "z.unknown()",
  },
  types: {
    tag: 'z.literal("$T")',
    array: "z.array($T)",
    record: "z.record(z.string(), $T)",
    tuple: "z.tuple([$T])",
    union: 'z.discriminatedUnion("event", [$T])',
    intersection: "z.intersection($T)",
    object: "z.object({ $T })",
    tree: "z.object({ $T, get children() { return z.array($ID); } })",
    shared: '$T.meta({ id: "$ID" })',
  },
  reference: "$ID",
  fields: {
    required: ["$K: $T", "$K: $T.optional().nonoptional()"],
    nullable: ["$K: $T.nullable()"],
    optional: ["$K: $T.optional()", "$K: $T.exactOptional()", "...z.object({ $K: $T }).partial().shape"],
    nullish: ["$K: $T.nullish()", "$K: $T.optional().nullable()", "$K: $T.nullable().default(null)"],
    default: [
      "$K: $T.default($V)",
      "$K: $T.default($F)",
      "$K: $T.prefault($V)",
      "$K: $T.optional().default($V)",
      "$K: $T.default($V).optional()",
    ],
    catch: ["$K: $T.catch($V)", "$K: $T.catch($F)"],
    orUndefined: ["$K: z.union([$T, z.undefined()])"],
  },
};

export const valibot: Dialect = {
  scalars: {
    string: "v.string()",
    id: "v.string()",
    int: "v.pipe(v.number(), v.integer())",
    number: "v.number()",
    boolean: "v.boolean()",
    literal: 'v.literal("red")',
    enum: 'v.picklist(["red", "green"])',
    date: "v.date()",
    coercedDate: "v.date()",
    bigint: "v.bigint()",
    stringOrInt: "v.union([v.string(), v.pipe(v.number(), v.integer())])",
    trimmed: "v.pipe(v.string(), v.trim())",
    transformed: "v.pipe(v.string(), v.transform((s) => s.toLowerCase()))",
    unknown: "v.unknown()",
  },
  types: {
    tag: 'v.literal("$T")',
    array: "v.array($T)",
    record: "v.record(v.string(), $T)",
    tuple: "v.tuple([$T])",
    union: 'v.variant("event", [$T])',
    intersection: "v.intersect([$T])",
    object: "v.object({ $T })",
    tree: "v.object({ $T, children: v.array(v.lazy(() => $ID)) })",
    shared: "$T",
  },
  reference: "v.lazy(() => $ID)",
  fields: {
    required: ["$K: $T", "$K: v.nonOptional(v.optional($T))"],
    nullable: ["$K: v.nullable($T)"],
    optional: ["$K: v.optional($T)", "$K: v.exactOptional($T)", "...v.partial(v.object({ $K: $T })).entries"],
    nullish: ["$K: v.nullish($T)", "$K: v.optional(v.nullable($T))", "$K: v.nullish($T, null)"],
    default: [
      "$K: v.optional($T, $V)",
      "$K: v.optional($T, $F)",
      "$K: v.exactOptional($T, $V)",
      "$K: v.nullish($T, $V)",
    ],
    catch: ["$K: v.fallback($T, $V)", "$K: v.fallback($T, $F)"],
    orUndefined: ["$K: v.union([$T, v.undefined()])", "$K: v.undefinedable($T)"],
  },
};

export const arktype: Dialect = {
  scalars: {
    string: 'type("string")',
    id: 'type("string")',
    int: 'type("number.integer")',
    number: 'type("number")',
    boolean: 'type("boolean")',
    literal: 'type.unit("red")',
    enum: 'type.enumerated("red", "green")',
    date: 'type("Date")',
    coercedDate: 'type("Date")',
    bigint: 'type("bigint")',
    stringOrInt: 'type("string | number.integer")',
    trimmed: 'type("string.trim")',
    transformed: 'type("string").pipe((s) => s.toLowerCase())',
    unknown: 'type("unknown")',
  },
  types: {
    tag: 'type.unit("$T")',
    array: "$T.array()",
    record: 'type({ "[string]": $T })',
    tuple: "type([$T])",
    union: "type.or($T)",
    intersection: "type.and($T)",
    object: "type({ $T })",
    tree: 'type.module({ $ID: { $T, children: "$ID[]" } }).$ID',
    shared: "type.module({ $ID: $T }).$ID",
  },
  reference: "$ID",
  // `$S` is the type in ArkType's string syntax, and `$P` a primitive value.
  fields: {
    required: ["$K: $T"],
    nullable: ['$K: $T.or("null")'],
    optional: ['"$K?": $T', '$K: "$S?"', '$K: [$T, "?"]', "$K: $T.optional()", '"$K?": $T.or("undefined")'],
    nullish: ['"$K?": $T.or("null")', '"$K?": $T.or("null | undefined")', '$K: $T.or("null").default(null)'],
    default: ["$K: $T.default($F)", "$K: $T.default($P)", '$K: "$S = $P"', '$K: [$T, "=", $P]', '$K: [$T, "=", $F]'],
    catch: [],
    orUndefined: ['$K: $T.or("undefined")'],
  },
};
