// ArkType runs compiled code, which cannot be stopped at a limit. So this walks its structure in advance, to estimate
// the issues that it would collect. A predicate such as `.narrow()` then runs twice for a valid value, and more often
// for an invalid one.
import { placeAt, placeOf } from "../conversion/places.ts";
import { branchesFor, keysOf } from "../conversion/shapes.ts";
import type { Place } from "../conversion/structure.ts";
import { isContainer } from "../fields.ts";
import { isStackOverflow } from "../own-exceptions.ts";
import { ISSUE_BYTES, STEP_BYTES } from "./budget.ts";

/**
 * The number of top levels in which valid parts are skipped. ArkType's `allows()` checks a part faster than this walk,
 * but calling it at every level would take quadratic time.
 */
const MAX_SKIP_DEPTH = 4;

/**
 * Returns the estimated heap bytes of a value's issues.
 *
 * @throws RangeError if the value is nested too deeply for the call stack
 */
export function weighArkTypeIssues(validator: object, root: unknown): number {
  let total = 0;

  function visit(place: Place, value: unknown, issueBytes: number, depth: number): void {
    const [branch] = isContainer(value) ? branchesFor(place, value)[1] : [];
    if ((!branch || depth < MAX_SKIP_DEPTH) && Object(place.schema).allows?.(value)) return;
    if (!branch || !isContainer(value)) total += issueBytes;
    else {
      for (const part of branch.all) {
        for (const key of keysOf(branch, part, value)) {
          // An issue spells out its path, and an undeclared key can have any length.
          const partBytes = issueBytes + STEP_BYTES + (part.isRest && !branch.isArray ? `${key}`.length : 0);
          if (key in value) visit(placeAt(part), value[key], partBytes, depth + 1);
          else if (!part.isOptional) total += partBytes;
        }
      }
    }
  }

  try {
    visit(placeOf(validator), root, ISSUE_BYTES, 0);
  } catch (error) {
    // After a stack overflow the estimate is too low. ArkType might get deeper than this walk, and exhaust the heap.
    if (isStackOverflow(error)) throw error;
    // A predicate may throw.
  }
  return total;
}
