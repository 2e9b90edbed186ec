import { type Fields, valueAt } from "./fields.ts";
import type { ValueIssue } from "./invalid-value.ts";
import { type FieldRepair, validatingParser } from "./json-codec.ts";
import type { Planner } from "./json-plan.ts";
import type { StandardValidator } from "./standard-schema.ts";
import type { WhenMissing } from "./when-missing.ts";

/**
 * Parses and validates a message without an Avro definition. As with one, null in an optional field counts as missing,
 * because other clients write it that way.
 */
export function parseWithOptionalNulls(
  validator: StandardValidator,
  json: string,
  planOf?: Planner,
  whenMissing?: WhenMissing,
): unknown {
  const removed: ValueIssue["path"][] = [];
  const removeNulls: FieldRepair = (root, issues) => {
    const count = removed.length;
    for (const { path } of issues) {
      const name = path.at(-1);
      if (typeof name !== "string" || valueAt(root, path) !== null) continue;
      delete (valueAt(root, path.slice(0, -1)) as Fields)[name];
      removed.push(path);
    }
    return removed.length > count;
  };
  try {
    const value = validatingParser(validator, "unsafe", removeNulls, planOf)(json, whenMissing);
    // A default must not replace a null.
    if (removed.every((path) => valueAt(value, path) === undefined)) return value;
  } catch (error) {
    if (removed.length === 0) throw error;
  }
  // Throws the issues of the value as it was written.
  return validatingParser(validator, "unsafe")(json, whenMissing);
}
