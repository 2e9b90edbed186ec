import { invalidArgument } from "./paths.ts";
import type { AuthAction } from "./policies.ts";

const ACTIONS: readonly AuthAction[] = ["produce", "consume", "functions", "sources", "sinks", "packages"];

/** The broker stores an unknown action as null, which would take away the role's permissions. */
export function checkActions(actions: readonly AuthAction[]): readonly AuthAction[] {
  if (Array.isArray(actions) && [...actions].every((one) => ACTIONS.includes(one))) return actions;
  throw invalidArgument("actions", actions, `an array of ${ACTIONS.join(", ")}`);
}
