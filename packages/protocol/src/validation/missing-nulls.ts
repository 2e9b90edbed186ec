// Reads a missing nullable field as null, because Java omits a field that is null. Standard Schema does not say which
// fields allow null, so this sets the missing fields to null and validates again.
import { issueBytesOf, limitMessage, TooCostlyError } from "./cost/validation-limit.ts";
import { isContainer } from "./fields.ts";
import { pathOf, type ValidationIssue } from "./issues.ts";
import { probe } from "./optional-nulls.ts";
import { type DetailedIssue, isTypeCheck, rejectedValue } from "./revive-values.ts";
import type { ValidationResult } from "./standard-schema.ts";

type Path = readonly (string | number)[];

/** Limits the attempts for one value. It may need many, because ArkType reports one field at a time inside a union. */
const MAX_ROUNDS = 32;

/**
 * The search holds the issues of up to four validations, so it stops once one exceeds this share of the limit. A heap
 * of 256 MB then allows about 35,000 missing fields in a flat list, or one on each of 160 levels of nesting. It allows
 * only about 200 items of a plain union with 20 branches, if each item lacks a field.
 */
const LIMIT_SHARE = 1 / 4;
/** Estimated heap bytes of one step in a path, without the characters of its key. */
const PATH_STEP_BYTES = 16;

/** The parser's callbacks for one stored value. */
export interface Reading {
  /** Returns a new copy of the stored value. */
  readonly parse: () => unknown;
  /** Validates a value without repairing it. */
  readonly check: (value: unknown) => unknown;
  /** Validates the value that `parse` returns, and repairs it unless `skipsRepair` returns true for its issues. */
  readonly read: (
    parse: () => unknown,
    skipsRepair: (issues: readonly ValidationIssue[]) => boolean,
  ) => ValidationResult;
  /** Whether an issue names a field that is known to refuse null. Null is not tried in such a field. */
  readonly refusesNull: (issue: ValidationIssue) => boolean;
  /** The validation limit for this value. */
  readonly limitBytes: number;
}

/** Reads an invalid value again, with null in each missing field that allows it. */
export function withMissingNulls(
  failure: ValidationResult,
  { parse, check, read, refusesNull, limitBytes }: Reading,
): ValidationResult {
  const { issues: firstIssues = [] } = failure;
  if (firstIssues.every(refusesNull)) return failure;
  const stored = parse();
  const nulls = new Map<string, Path>();
  const tried = new Set<string>();
  const rejected: Path[] = [];
  const parseWith = (fill: (id: string) => unknown): unknown => {
    const value = parse();
    for (const [id, path] of nulls) Object(valueAt(value, path.slice(0, -1)))[`${path.at(-1)}`] = fill(id);
    return value;
  };
  /** Adds the missing fields to `nulls`, and removes those that refuse or coerce null. Returns whether any changed. */
  const adjust = (result: ValidationResult): boolean => {
    const [triedCount, nullCount] = [tried.size, nulls.size];
    const issues = result.issues?.filter((issue) => !refusesNull(issue)) ?? [];
    const maxBytes = limitBytes * LIMIT_SHARE - issueBytesOf(result);
    for (const path of missingPaths(issues, stored, rejected, maxBytes)) {
      const id = JSON.stringify(path);
      // A field that is reported again refuses null too. Without the null, the error reports it as missing.
      if (tried.has(id)) nulls.delete(id);
      else nulls.set(id, path);
      tried.add(id);
    }
    const hasChanged = (): boolean => tried.size > triedCount || nulls.size < nullCount;
    if (hasChanged() || nulls.size === 0) return hasChanged();
    // A coercion would turn null into 0 or 1970. To detect one, each added null that the output does not show as null
    // is replaced by a `probe`, which reports when it is coerced.
    const isKept = (id: string): boolean => !result.issues && valueAt(result.value, nulls.get(id) ?? []) === null;
    if (![...nulls.keys()].every(isKept)) check(parseWith((id) => (isKept(id) ? null : probe(() => nulls.delete(id)))));
    return hasChanged();
  };
  /**
   * Whether the output lacks a stored field that an issue named. With added nulls, a value that is invalid in one
   * branch of a union may match another branch, which drops the invalid field.
   */
  const dropsRejected = (output: unknown): boolean =>
    rejected.some((path) => (valueAt(stored, path) ?? null) !== null && valueAt(output, path) === undefined);
  /** Clears `nulls` and returns true if a type check has refused each of them, which no repair can change. */
  const clearIfRefused = (issues: readonly ValidationIssue[]): boolean => {
    // The paths of these issues are not counted against the limit, so they must not be kept or stringified.
    const refusedKeys = new Map<unknown, Set<unknown>>();
    const parentOf = (path: Path): unknown => valueAt(stored, path.slice(0, -1));
    for (const path of nulls.values()) refusedKeys.set(parentOf(path), new Set());
    for (const issue of issues.filter(isTypeCheck)) {
      const path = pathOf(issue);
      refusedKeys.get(parentOf(path))?.add(path.at(-1));
    }
    if ([...nulls.values()].every((path) => refusedKeys.get(parentOf(path))?.has(path.at(-1)))) nulls.clear();
    return nulls.size === 0;
  };
  /** Returns the first failure, after an issue that names the limit. The others may blame fields that allow null. */
  const stoppedAt = (limit: string): ValidationResult => {
    // A union reports its missing fields at its own path.
    const mayBeMissing = (issue: DetailedIssue): unknown =>
      !refusesNull(issue) && (issue.errors ?? issue.unionErrors ?? rejectedValue(issue, stored) === undefined);
    return firstIssues.some(mayBeMissing) ? { issues: [{ message: limitMessage(limit) }, ...firstIssues] } : failure;
  };
  try {
    let result = failure;
    for (let round = 0; round < MAX_ROUNDS; round++) {
      if (!adjust(result)) return result.issues || !dropsRejected(result.value) ? result : failure;
      if (nulls.size === 0) return failure;
      result = read(() => parseWith(() => null), clearIfRefused);
      if (nulls.size === 0) return failure;
    }
    return stoppedAt(`${MAX_ROUNDS} attempts`);
  } catch (error) {
    // Any other error comes from a transform that cannot handle null. The first failure describes the stored value.
    return error instanceof TooCostlyError ? stoppedAt(`${limitBytes} bytes (maxValidationBytes)`) : failure;
  }
}

/**
 * Returns the paths of the missing fields that issues name.
 *
 * @param rejected receives the paths of the stored values that an issue names, also in a branch of a union
 * @throws TooCostlyError if the paths would take more than `maxBytes`. The caller supplies the message.
 */
function missingPaths(issues: readonly DetailedIssue[], stored: unknown, rejected: Path[], maxBytes: number): Path[] {
  let bytes = 0;
  // The branches of a recursive Zod union share their issues, so visiting each use would take exponential time.
  const unions = new Map<object, (Path | undefined)[]>();

  /** Returns the paths of the missing fields behind an issue. Undefined stands for any other cause. */
  function pathsOf(issue: DetailedIssue, base: Path): (Path | undefined)[] {
    const path = [...base, ...pathOf(issue)];
    // Each path is later stringified, which copies its keys. A record's key can have any length.
    for (const step of path) bytes += PATH_STEP_BYTES + 2 * `${step}`.length;
    if (bytes > maxBytes) throw new TooCostlyError("", []);
    const parent = valueAt(stored, path.slice(0, -1));
    const key = path.at(-1) ?? "__proto__";
    if (key !== "__proto__" && isContainer(parent) && !Array.isArray(parent) && !Object.hasOwn(parent, key))
      return [path];
    const { errors = [], unionErrors = [] } = issue;
    const known = unions.get(issue.errors ?? issue);
    if (known !== undefined) return known;
    rejected.push(path);
    // The paths of Zod 4 start at the union, and those of Zod 3 and ArkType at the root.
    const branches = [
      ...errors.map((each) =>
        Array.isArray(each) ? each.flatMap((one) => pathsOf(one, path)) : pathsOf(each as DetailedIssue, []),
      ),
      ...unionErrors.map((each) => each.issues.flatMap((one) => pathsOf(one, []))),
    ].filter((paths) => paths.every(Boolean));
    // If several branches only lack fields, nulls could select the wrong one, and drop the fields of the right one.
    const found = branches.length === 1 ? branches.flat() : [undefined];
    unions.set(issue.errors ?? issue, found);
    return found;
  }

  const paths = [...issues].flatMap((issue) => pathsOf(issue, []));
  return [...new Map(paths.map((path) => [JSON.stringify(path), path])).values()].filter((path) => path !== undefined);
}

/** Returns the value at a path. It reads only own properties, so it never reaches a prototype. */
function valueAt(root: unknown, path: Path): unknown {
  return path.reduce((value, key) => (isContainer(value) && Object.hasOwn(value, key) ? value[key] : undefined), root);
}
