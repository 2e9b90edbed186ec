// Converts the values that a validator has rejected, for the parts of it whose structure is unknown.
import { type Fields, isContainer, type Path, valueAt } from "../fields.ts";
import { pathOf, type ValidationIssue } from "../issues.ts";
import { otherForm } from "./scalars.ts";

/** The fields in which Zod 4, ArkType, Valibot and Zod 3 list the issues of a union's branches. */
interface Issue extends ValidationIssue {
  readonly expected?: unknown;
  readonly errors?: readonly (Issue | readonly Issue[])[];
  readonly issues?: readonly Issue[];
  readonly unionErrors?: readonly { readonly issues: readonly Issue[] }[];
}

/** A new value at a path. Undefined leaves the field out. */
type Change = readonly [path: Path, value: unknown];

/** The path of the whole value. Issues are inside a union unless their base is this very array. */
const TOP: Path = ["value"];

/** Tracks the changes to one value. */
export interface Repair {
  /** Changes the value in place, and returns whether it did. */
  apply(issues: readonly Issue[]): boolean;
  /** Whether no default or coercion has replaced a null that was left out or added. */
  keptNulls(output: unknown): boolean;
}

/**
 * @param root holds the parsed JSON
 * @param keeps whether a field stays null or missing. Otherwise each is tried as the other.
 */
export function repairOf(root: { value: unknown }, keeps: (parent: Fields, key: string) => unknown): Repair {
  /** The fields whose null was left out or added. A field that is rejected again is changed back, for good. */
  const tried = new Map<unknown, Map<unknown, Change | undefined>>();
  const parentOf = (path: Path): unknown => valueAt(root, path.slice(0, -1));

  function changesFor(issues: readonly Issue[], base: Path, seen: Set<unknown>): (Change | undefined)[] {
    return Array.from(issues).flatMap((issue): (Change | undefined)[] => {
      const path = [...base, ...pathOf(issue)];
      const [parent, key, value] = [parentOf(path), path.at(-1), valueAt(root, path)];
      if (!isContainer(parent) || key === "__proto__") return [undefined];
      // One branch's date may be another's string. Elsewhere, any rejected time is tried as a date.
      const expected = `${base === TOP ? "date" : ""} ${issue.expected ?? issue.message}`.toLowerCase();
      const other = otherForm(value, (type) => expected.includes(type));
      if (other !== value) return [[path, other]];
      if (value === null || value === undefined) {
        const isFinal = tried.get(parent)?.has(key) && !tried.get(parent)?.get(key);
        const mayTry = parent !== root && !Array.isArray(parent) && !isFinal && !keeps(parent, `${key}`);
        // Nulls in a branch of a union could select the wrong branch.
        return [mayTry && (value === null || base === TOP) ? [path, value === null ? undefined : null] : undefined];
      }
      const { errors = [], issues: mixed = [], unionErrors = [] } = issue;
      // The branches of a recursive Zod union share their issues, so visiting each use would take exponential time.
      if (seen.has(issue.errors ?? issue)) return [];
      seen.add(issue.errors ?? issue);
      // The paths of Zod 4 and Valibot start at the union, and those of Zod 3 and ArkType at the root.
      const branches = [
        ...errors.map((each) => changesFor([each].flat(), Array.isArray(each) ? path : [...TOP], seen)),
        ...unionErrors.map((each) => changesFor(each.issues, [...TOP], seen)),
        changesFor(mixed, path, seen).filter(isScalar),
      ];
      const valid = branches.filter((changes) => changes.length > 0 && changes.every(Boolean));
      return valid.find((changes) => changes.every(isScalar)) ?? valid[0] ?? [undefined];
    });
  }

  return {
    apply(issues) {
      const changes = changesFor(issues, TOP, new Set()).filter((change) => change !== undefined);
      for (const change of changes) {
        const [path, value] = change;
        const [parent, key] = [parentOf(path) as Fields, path.at(-1) ?? ""];
        if (parent[key] === value) continue;
        if (value === undefined) delete parent[key];
        else parent[key] = value;
        if (value !== undefined && value !== null) continue;
        const fields = tried.get(parent) ?? new Map();
        tried.set(parent, fields.set(key, fields.has(key) ? undefined : change));
      }
      return changes.length > 0;
    },
    keptNulls: (value) =>
      [...tried.values()].every((fields) =>
        [...fields.values()].every((change) => !change || valueAt({ value }, change[0]) === change[1]),
      ),
  };
}

function isScalar(change: Change | undefined): boolean {
  return change?.[1] !== undefined;
}
