import type { QuickWalk } from "./conversion/quick-walk.ts";
import type { StandardValidator } from "./standard-schema.ts";
import type { validatedJson } from "./validated-json.ts";

/** A validator's shortcuts, which affect only speed. */
export interface Plan {
  /** JSON up to this length needs no validation limit. */
  readonly smallLength: number;
  readonly quickWalk: QuickWalk;
  readonly write: typeof validatedJson;
}

/** The binary client passes one in. A page does without, to keep its bundle small. */
export type Planner = (validator: StandardValidator) => Plan;
