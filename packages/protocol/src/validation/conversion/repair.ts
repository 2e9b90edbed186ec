// Converts the values that a validator has rejected, for the parts of it whose structure is unknown.
import { type Fields, isContainer, type Path, valueAt } from "../fields.ts";
import { pathOf, type ValidationIssue } from "../issues.ts";
import type { Keeps } from "./convert.ts";
import { otherForm } from "./scalars.ts";

/** The fields in which Zod 4, ArkType, Valibot and Zod 3 list the issues of a union's branches. */
interface Issue extends ValidationIssue {
  readonly expected?: string | null;
  readonly errors?: readonly (Issue | readonly Issue[])[];
  readonly issues?: readonly Issue[];
  readonly unionErrors?: readonly { readonly issues: readonly Issue[] }[];
}

/** The new value of a field or item. Undefined leaves it out. */
type Change = readonly [parent: Fields, key: string, value: unknown];

/** Limits the total length of the paths of the nulls to try, whose memory the validation limit does not count. */
const MAX_STEPS = 5e5;

/**
 * Returns a function that changes a value in place, and returns whether it did. It tries a rejected null as a missing
 * field, and the reverse. A field that is rejected again is changed back.
 *
 * @param root holds the parsed JSON as its only item
 * @param swapped receives the paths of those fields
 */
export function repairOf(root: unknown[], swapped: Path[], keeps: Keeps): (issues: readonly Issue[]) => boolean {
  let steps = 0;
  const swaps = new Map<Fields, Map<string, number>>();

  function changesFor(issues: readonly Issue[], base: Path, seen: Set<unknown>, isBranch = true): (Change | 0)[] {
    return [...issues].flatMap((issue): (Change | 0)[] => {
      const path = [...base, ...pathOf(issue)];
      const [parent, key, value] = [valueAt(root, path.slice(0, -1)), `${path.at(-1)}`, valueAt(root, path)];
      if (!isContainer(parent) || key === "__proto__") return [0];
      // One branch's date may be another's string. Elsewhere, any rejected time is tried as a date.
      const text = `${isBranch || "date"} ${issue.expected ?? issue.message}`.toLowerCase();
      // ArkType expects "an object or null" for a nullable Date.
      const expected = text.replace(/object(,| or)/, "date");
      const other = otherForm(value, { has: (type) => expected.includes(type) });
      if (other !== value) return [[parent, key, other]];
      if (value === null || value === undefined) {
        const counts = swaps.get(parent) ?? new Map<string, number>();
        const count = counts.get(key) ?? 0;
        if (isBranch || count > 1 || Array.isArray(parent) || keeps(parent, key)) return [0];
        if (count === 0) {
          steps += path.length;
          if (steps > MAX_STEPS) return [0];
          swapped.push(path);
        }
        swaps.set(parent, counts.set(key, count + 1));
        return [[parent, key, value === null ? undefined : null]];
      }
      const { errors = [], issues: mixed = [], unionErrors = [] } = issue;
      // The branches of a recursive Zod union share their issues, so visiting each use would take exponential time.
      if (seen.has(errors)) return [];
      seen.add(errors);
      // The paths of Zod 4 and Valibot start at the union, and those of Zod 3 and ArkType at the root.
      const branches = [
        ...errors.map((each) => changesFor([each].flat(), Array.isArray(each) ? path : [0], seen)),
        ...unionErrors.map((each) => changesFor(each.issues, [0], seen)),
        changesFor(mixed, path, seen).filter(Boolean),
      ];
      // Only the branch that is closest to valid gets its changes.
      const distance = (changes: (Change | 0)[]): number =>
        changes.length + 1e6 * changes.filter((each) => !each).length;
      return branches.filter((changes) => changes.some(Boolean)).sort((a, b) => distance(a) - distance(b))[0] ?? [0];
    });
  }

  return (issues) => {
    const changes = changesFor(issues, [0], new Set(), false).filter(Boolean) as Change[];
    for (const [parent, key, value] of changes) {
      if (value === undefined) delete parent[key];
      else parent[key] = value;
    }
    return changes.length > 0;
  };
}
