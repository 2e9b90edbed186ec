// Each library's source code for the parts of a generated validator. `$A` and `$B` are inner validators.
import { compileFunction } from "node:vm";
import type { StandardValidator } from "@pulsewire/protocol/internal";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import * as v from "valibot";
import { z } from "zod";
import { z as zod3 } from "zod/v3";
import { z as zod40 } from "zod-4.0";

const PARSE = '(x) => (typeof x === "string" ? new Date(x) : x)';
const PARSE_ONLY = "(x) => (typeof x === 'string' ? new Date(x) : undefined)";
const IS_DATE = "(x) => x instanceof Date";

const zod = {
  string: "z.string()",
  short: "z.string().max(3)",
  number: "z.number()",
  small: "z.number().int().max(5)",
  boolean: "z.boolean()",
  date: "z.date()",
  bigint: "z.bigint()",
  bigLiteral: "z.literal(7n)",
  unknown: "z.unknown()",
  coercedDate: "z.coerce.date()",
  coercedNumber: "z.coerce.number()",
  parsedDate: `z.preprocess(${PARSE}, z.date())`,
  onlyParsedDate: `z.preprocess(${PARSE_ONLY}, z.date())`,
  customDate: `z.custom(${IS_DATE})`,
  dateInstance: "z.instanceof(Date)",
  nullable: "$A.nullable()",
  preprocess: "z.preprocess((x) => x, $A)",
  pipe: "z.any().pipe($A)",
  customPipe: "z.custom().pipe($A)",
  transform: "$A.transform((x) => x)",
  refine: "$A.refine(() => true)",
  lazy: "z.lazy(() => $A)",
  lazyByValue: "z.lazy(() => $A).readonly()",
  fallback: "$A.catch(() => $V)",
  array: "z.array($A)",
  record: "z.record(z.string(), $A)",
  tuple: "z.tuple([$A, $B])",
  tupleWithRest: "z.tuple([$A]).rest($B)",
  union: "z.union([$A, $B])",
  tagged:
    'z.discriminatedUnion("is", [z.object({ is: z.literal("a"), a: $A }), z.object({ is: z.literal("b"), a: $B })])',
  intersection: "z.intersection(z.object({ a: $A }), z.object({ b: $B }))",
  object: "z.object({ $A })",
  strictObject: "z.object({ $A }).strict()",
  looseObject: "z.object({ $A }).passthrough()",
  required: "$K: $A",
  optional: "$K: $A.optional()",
  default: "$K: $A.default(() => $V)",
};

export type Syntax = typeof zod;

const valibot: Syntax = {
  string: "v.string()",
  short: "v.pipe(v.string(), v.maxLength(3))",
  number: "v.number()",
  small: "v.pipe(v.number(), v.integer(), v.maxValue(5))",
  boolean: "v.boolean()",
  date: "v.date()",
  bigint: "v.bigint()",
  bigLiteral: "v.literal(7n)",
  unknown: "v.unknown()",
  coercedDate: "v.pipe(v.unknown(), v.toDate())",
  coercedNumber: "v.pipe(v.unknown(), v.transform(Number), v.number())",
  parsedDate: `v.pipe(v.unknown(), v.transform(${PARSE}), v.date())`,
  onlyParsedDate: "v.pipe(v.string(), v.toDate())",
  customDate: `v.custom(${IS_DATE})`,
  dateInstance: "v.instance(Date)",
  nullable: "v.nullable($A)",
  preprocess: "v.pipe(v.unknown(), v.transform((x) => x), $A)",
  pipe: "v.pipe(v.any(), $A)",
  customPipe: "v.pipe(v.custom(() => true), $A)",
  transform: "v.pipe($A, v.transform((x) => x))",
  refine: "v.pipe($A, v.check(() => true))",
  lazy: "v.lazy(() => $A)",
  lazyByValue: "v.lazy((value) => $A)",
  fallback: "v.fallback($A, () => $V)",
  array: "v.array($A)",
  record: "v.record(v.string(), $A)",
  tuple: "v.tuple([$A, $B])",
  tupleWithRest: "v.tupleWithRest([$A], $B)",
  union: "v.union([$A, $B])",
  tagged: 'v.variant("is", [v.object({ is: v.literal("a"), a: $A }), v.object({ is: v.literal("b"), a: $B })])',
  intersection: "v.intersect([v.object({ a: $A }), v.object({ b: $B })])",
  object: "v.object({ $A })",
  strictObject: "v.strictObject({ $A })",
  looseObject: "v.looseObject({ $A })",
  required: "$K: $A",
  optional: "$K: v.optional($A)",
  default: "$K: v.optional($A, () => $V)",
};

const arktype: Syntax = {
  string: 'type("string")',
  short: 'type("string <= 3")',
  number: 'type("number")',
  small: 'type("number.integer <= 5")',
  boolean: 'type("boolean")',
  date: 'type("Date")',
  bigint: 'type("bigint")',
  bigLiteral: 'type("7n")',
  unknown: 'type("unknown")',
  coercedDate: 'type("unknown").pipe((x) => new Date(x), type("Date"))',
  coercedNumber: 'type("unknown").pipe((x) => Number(x), type("number"))',
  parsedDate: `type("unknown").pipe(${PARSE}, type("Date"))`,
  onlyParsedDate: 'type("string.date.parse")',
  customDate: `type("unknown").narrow(${IS_DATE})`,
  dateInstance: 'type("Date").describe("a time")',
  nullable: '$A.or("null")',
  preprocess: 'type("unknown").pipe((x) => x, $A)',
  pipe: 'type("unknown").to($A)',
  customPipe: 'type("unknown").narrow(() => true).to($A)',
  transform: "$A.pipe((x) => x)",
  refine: "$A.narrow(() => true)",
  lazy: "type.module({ it: $A }).it",
  lazyByValue: '$A.describe("it")',
  fallback: "$A",
  array: "$A.array()",
  record: 'type({ "[string]": $A })',
  tuple: "type([$A, $B])",
  tupleWithRest: 'type([$A, "...", $B.array()])',
  union: "$A.or($B)",
  tagged: `type({ is: "'a'", a: $A }).or({ is: "'b'", a: $B })`,
  intersection: "type({ a: $A }).and({ b: $B })",
  object: 'type({ "+": "delete", $A })',
  strictObject: 'type({ "+": "reject", $A })',
  looseObject: "type({ $A })",
  required: "$K: $A",
  optional: '"$K?": $A',
  default: "$K: $A.default(() => $V)",
};

export interface Library {
  readonly syntax: Syntax;
  /** Turns source code into a validator. */
  readonly compile: (source: string) => StandardValidator;
}

function library(syntax: Syntax, imports: object, wrap = (validator: StandardValidator) => validator): Library {
  return {
    syntax,
    compile: (source) => wrap(compileFunction(`return ${source}`, Object.keys(imports))(...Object.values(imports))),
  };
}

/** Shows only the Standard Schema interface, as another library would. */
function hidden(validator: StandardValidator): StandardValidator {
  return { "~standard": { version: 1, vendor: "other", validate: (value) => validator["~standard"].validate(value) } };
}

export const LIBRARIES: Readonly<Record<string, Library>> = {
  Zod: library(zod, { z }),
  "Zod 4.0": library(zod, { z: zod40 }),
  "Zod 3": library(zod, { z: zod3 }),
  Valibot: library(valibot, { v }),
  "Valibot with JSON Schema": library(valibot, { v }, (validator) =>
    toStandardJsonSchema(validator as v.GenericSchema),
  ),
  ArkType: library(arktype, { type }),
  "a wrapper of Zod": library(zod, { z }, hidden),
  "a wrapper of Zod with its JSON Schema": library(zod, { z }, (validator) => ({
    "~standard": validator["~standard"],
  })),
  "a wrapper of Zod 3": library(zod, { z: zod3 }, hidden),
  "a wrapper of Valibot": library(valibot, { v }, hidden),
  "a wrapper of ArkType": library(arktype, { type }, hidden),
};
