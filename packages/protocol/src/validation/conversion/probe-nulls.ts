// Finds the nulls that a validator has coerced, if its structure is unknown. A suspect is a null whose output looks coerced.
import { unlessThrown } from "../../internal/unless-thrown.ts";
import { isContainer, type Path, valueAt } from "../fields.ts";
import { pathOf } from "../issues.ts";
import type { ValidationResult } from "../standard-schema.ts";
import type { NullSuppliers } from "../when-missing.ts";
import { lossOf } from "./choose.ts";
import { CoercedNull, looksCoerced, nullProbe, refusalOf } from "./null-rule.ts";
import { comparable } from "./scalars.ts";

/** Limits the runs for a validator that reports one issue at a time. */
const MAX_ROUNDS = 8;

/**
 * Returns the result for a valid value without its coerced nulls. It is a refusal if one of them is required, and
 * `whenMissing` does not supply it.
 *
 * @param load returns the value anew, because a validator may change its argument
 */
export function withoutCoercedNulls(
  value: unknown,
  accepted: { readonly value: unknown },
  check: (value: unknown) => ValidationResult,
  load: () => unknown,
  suppliers?: NullSuppliers,
): ValidationResult {
  if (replaceSuspects(value, accepted.value, () => 0) === value) return accepted;
  /** The value to try for each suspect. Null clears it. */
  const standIns: unknown[] = [];
  const converted = new Set<unknown>();
  let input: unknown;
  let result = Object();
  let refused: Path | undefined;
  const update = (next: (standIn: unknown, output: unknown, path: Path) => unknown): void => {
    let at = 0;
    input = replaceSuspects(load(), accepted.value, (path) => {
      if (standIns[at] !== null) standIns[at] = next(standIns[at], valueAt(result.value, path), path);
      return standIns[at++];
    });
  };
  const run = (): unknown => {
    result = unlessThrown(() => check(input)) ?? { issues: [] };
    return result.issues;
  };

  update(() => {
    const probe: object = nullProbe(() => converted.add(probe));
    return probe;
  });
  for (let round = 0; run() && round < MAX_ROUNDS; round++) {
    // A field that rejects its probe handles null on purpose. A union or an exception does not name that field.
    const rejected = new Set([...result.issues].map((issue) => valueAt(input, pathOf(issue))));
    const isNamed = standIns.some((probe) => probe && rejected.has(probe));
    update((probe) => ((isNamed ? !rejected.has(probe) : converted.has(probe)) ? probe : null));
  }
  // Boolean() converts no probe. Unlike a test for null, it is false for 0.
  update((probe, output) => (converted.has(probe) && looksCoerced(output) ? probe : output === true ? 0 : null));
  if (standIns.includes(0)) run();
  update((probe, output, path) =>
    probe || output === false ? suppliers?.get(valueAt(value, path.slice(0, -1)))?.(`${path.at(-1)}`) : null,
  );
  if (standIns.every((each) => each === null)) return accepted;

  const issues = run();
  // Without the nulls, a union may choose a branch that drops other fields.
  const isLossy = issues || lossOf(input, result.value, 0) > lossOf(input, accepted.value, 0);
  // An item cannot be missing, and a required field may coerce undefined too.
  update((_, output, path) => {
    if (isLossy || typeof path.at(-1) === "number" || output === "undefined" || Number.isNaN(comparable(output)))
      refused ??= [...path];
  });
  return refused ? refusalOf(CoercedNull.from(result.issues?.[0] ? pathOf(result.issues[0]) : refused)) : result;
}

/** Copies the parts of a value that have a suspect, and replaces those. Undefined leaves one out. */
function replaceSuspects(
  value: unknown,
  output: unknown,
  to: (path: Path) => unknown,
  path: Path[number][] = [],
): unknown {
  if (!isContainer(value) || !isContainer(output) || value === output) return value;
  const isArray = Array.isArray(value);
  let copy = value;
  for (const key in output) {
    const stored = value[key];
    if (stored === null ? !looksCoerced(output[key]) : !isContainer(stored)) continue;
    path.push(isArray ? +key : key);
    const field = stored === null ? to(path) : replaceSuspects(stored, output[key], to, path);
    path.pop();
    if (field === stored) continue;
    if (copy === value) {
      copy = isArray ? Object([...value]) : { ...value };
      // A class may have getters for its fields.
      for (const name in output) if (name in value) copy[name] = value[name];
    }
    if (field === undefined) delete copy[key];
    else copy[key] = field;
  }
  return copy;
}
