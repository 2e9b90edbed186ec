// Finds the nulls that a validator has coerced, if its structure is unknown.
import { unlessThrown } from "../../internal/unless-thrown.ts";
import { deepCopy, type Fields, isContainer, valueAt } from "../fields.ts";
import { pathOf } from "../issues.ts";
import type { ValidationResult } from "../standard-schema.ts";
import { lossOf } from "./choose.ts";
import { CoercedNull, looksCoerced, nullProbe, refusalOf } from "./null-rule.ts";

type Field = readonly [parent: Fields, key: string];

/** Returns the result for a valid value without its coerced nulls. It is a refusal if one of them is required. */
export function withoutCoercedNulls(
  value: unknown,
  accepted: { readonly value: unknown },
  check: (value: unknown) => ValidationResult,
): ValidationResult {
  const isSuspect = (field: unknown, output: unknown): boolean => field === null && looksCoerced(output);
  if (!fieldsWhere(isSuspect, value, accepted.value)[0]) return accepted;
  const copy = deepCopy(value);
  const probes = new Map<unknown, Field>();
  const converted = new Set<unknown>();
  const set = (field: Field | undefined, to: unknown): unknown => field && Reflect.set(...field, to);
  for (const field of fieldsWhere(isSuspect, copy, accepted.value)) {
    const probe: object = nullProbe(() => converted.add(probe));
    probes.set(probe, field);
    set(field, probe);
  }
  const run = () => Object(unlessThrown(() => check(deepCopy(copy))));
  // A field that rejects its probe handles null on purpose.
  for (const issue of run().issues ?? []) set(probes.get(valueAt(copy, pathOf(issue))), null);
  const isCoerced = (field: unknown, output: unknown): boolean =>
    converted.has(field) ? looksCoerced(output) : probes.has(field) && output === true;
  const coerced = fieldsWhere(isCoerced, copy, run().value);
  if (!coerced[0]) return accepted;

  for (const field of probes.values()) set(field, null);
  for (const [parent, key] of coerced) delete parent[key];
  const { value: output, issues } = run();
  // A required field may coerce undefined too.
  const [required] = fieldsWhere((field, each) => field === null && isGarbled(each), value, output);
  // Without the nulls, a union may choose a branch that drops other fields.
  if (!issues && !required && lossOf(copy, output, 0) <= lossOf(copy, accepted.value, 0)) return { value: output };
  return refusalOf(CoercedNull.from(issues ? pathOf(issues[0]) : [(required ?? coerced[0])[1]]));
}

function isGarbled(output: unknown): boolean {
  return output === "undefined" || Number.isNaN(output instanceof Date ? +output : output);
}

/** Returns the fields and items of a value that pass a test, together with their output. */
function fieldsWhere(
  test: (field: unknown, output: unknown) => boolean,
  value: unknown,
  output: unknown,
  found: Field[] = [],
): Field[] {
  if (!isContainer(value) || !isContainer(output) || value === output) return found;
  for (const key in value) {
    if (test(value[key], output[key])) found.push([value, key]);
    else fieldsWhere(test, value[key], output[key], found);
  }
  return found;
}
