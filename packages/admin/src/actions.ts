import { invalidArgument } from "./paths.ts";
import type { AuthAction } from "./policies.ts";

const ACTIONS: readonly AuthAction[] = ["produce", "consume", "functions", "sources", "sinks", "packages"];

/** The broker stores an unknown action as null. That, or an empty list, would take away the role's permissions. */
export function checkActions(actions: readonly AuthAction[]): readonly AuthAction[] {
  if (Array.isArray(actions) && actions.length > 0 && [...actions].every((one) => ACTIONS.includes(one)))
    return actions;
  throw invalidArgument("actions", actions, `a non-empty array of ${ACTIONS.join(", ")}`);
}
