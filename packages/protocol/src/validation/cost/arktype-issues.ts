// ArkType runs compiled code, which cannot be stopped. Its nodes show in advance which issues it would collect.
import { type ArkNode, branchesOf, fits, hasLiterals, nodeAt, type Structure } from "../arktype-nodes.ts";
import { type Fields, isContainer } from "../fields.ts";
import { ISSUE_BYTES, STEP_BYTES } from "./budget.ts";

/** ArkType skips a valid item faster, but asking it at every level would take quadratic time. */
const MAX_SKIP_DEPTH = 4;

/** Returns the estimated heap bytes of a value's issues. */
export function weighArkTypeIssues(validator: object, root: unknown): number {
  const branches = new Map<ArkNode, readonly Structure[]>();
  let total = 0;

  function visit(node: ArkNode, value: unknown, issueBytes: number, depth: number): void {
    const structure = isContainer(value) ? closestBranch(node, value) : undefined;
    if (structure === undefined || !isContainer(value)) {
      if (!node.allows(value)) total += issueBytes;
      return;
    }
    for (const { key, optional } of structure.props) if (!optional && !(key in value)) total += issueBytes;
    for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
      const part = nodeAt(structure, key);
      // Each issue spells out its path.
      const bytes = issueBytes + STEP_BYTES + (typeof key === "string" ? key.length : 0);
      if (part === undefined) total += structure.undeclared === "reject" ? bytes : 0;
      else if (!(typeof key === "number" && depth < MAX_SKIP_DEPTH && part.allows(value[key])))
        visit(part, value[key], bytes, depth + 1);
    }
  }

  function closestBranch(node: ArkNode, value: Fields): Structure | undefined {
    let all = branches.get(node);
    if (all === undefined) {
      all = branchesOf(node).flatMap(({ structure }) => structure ?? []);
      branches.set(node, all);
    }
    const kin = all.filter(({ sequence }) => Array.isArray(value) === (sequence !== undefined));
    if (kin.length < 2) return kin[0];
    return kin.find((branch) => fits(branch, value)) ?? kin.find((branch) => hasLiterals(branch, value));
  }

  try {
    if (!(validator as ArkNode).allows(root)) visit(validator as ArkNode, root, ISSUE_BYTES, 0);
  } catch {
    // Another version may have other nodes, and a predicate may throw.
  }
  return total;
}
