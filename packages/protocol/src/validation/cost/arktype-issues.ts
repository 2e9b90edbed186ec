// ArkType runs compiled code, which cannot be stopped at a limit. So this walks its type nodes (see arktype-nodes.ts)
// in advance, to estimate the issues that it would collect. A predicate such as `.narrow()` then runs twice for a valid
// value, and more often for an invalid one.
import { type ArkNode, branchesOf, fits, hasLiterals, nodeAt, type Structure } from "../arktype-nodes.ts";
import { type Fields, isContainer } from "../fields.ts";
import { isStackOverflow } from "../own-exceptions.ts";
import { ISSUE_BYTES, STEP_BYTES } from "./budget.ts";

/**
 * The number of top levels in which valid array items are skipped. ArkType's `allows()` checks an item faster than this
 * walk, but calling it at every level would take quadratic time.
 */
const MAX_SKIP_DEPTH = 3;

/**
 * Returns the estimated heap bytes of a value's issues.
 *
 * @throws RangeError if the value is nested too deeply for the call stack
 */
export function weighArkTypeIssues(validator: object, root: unknown): number {
  const arrays = new Map<ArkNode, readonly Structure[]>();
  const objects = new Map<ArkNode, readonly Structure[]>();
  let total = 0;

  function visit(node: ArkNode, value: unknown, issueBytes: number, depth: number): void {
    const structure = isContainer(value) ? closestBranch(node, value) : undefined;
    if (structure === undefined || !isContainer(value)) {
      if (!node.allows(value)) total += issueBytes;
      return;
    }
    const partBytes = issueBytes + STEP_BYTES;
    const { props, index, undeclared } = structure;
    for (const { key, value: part, optional } of props) {
      if (key in value) visit(part, value[key], partBytes, depth + 1);
      else if (!optional) total += partBytes;
    }
    if (Array.isArray(value)) {
      value.forEach((item, at) => {
        const part = nodeAt(structure, at);
        if (part && !(depth < MAX_SKIP_DEPTH && part.allows(item))) visit(part, item, partBytes, depth + 1);
      });
    } else if (index || undeclared === "reject") {
      for (const key of Object.keys(value)) {
        if (props.some((prop) => prop.key === key)) continue;
        const part = nodeAt(structure, key);
        // An issue spells out its path, and an undeclared key can have any length.
        if (part) visit(part, value[key], partBytes + key.length, depth + 1);
        else if (undeclared === "reject") total += partBytes + key.length;
      }
    }
  }

  function closestBranch(node: ArkNode, value: Fields): Structure | undefined {
    const isArray = Array.isArray(value);
    const known = isArray ? arrays : objects;
    let branches = known.get(node);
    if (branches === undefined) {
      const all = branchesOf(node).flatMap(({ structure }) => structure ?? []);
      branches = all.filter(({ sequence }) => isArray === (sequence !== undefined));
      known.set(node, branches);
    }
    if (branches.length < 2) return branches[0];
    return branches.find((branch) => fits(branch, value)) ?? branches.find((branch) => hasLiterals(branch, value));
  }

  try {
    if (!(validator as ArkNode).allows(root)) visit(validator as ArkNode, root, ISSUE_BYTES, 0);
  } catch (error) {
    // After a stack overflow the estimate is too low. ArkType might get deeper than this walk, and exhaust the heap.
    if (isStackOverflow(error)) throw error;
    // Another ArkType version may have other internals, and a predicate may throw.
  }
  return total;
}
