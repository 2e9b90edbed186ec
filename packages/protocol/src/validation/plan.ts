import type { Source } from "./conversion/convert.ts";
import type { StandardValidator } from "./standard-schema.ts";
import type { validatedJson } from "./validated-json.ts";

/** A validator's shortcuts, which affect only speed. */
export interface Plan {
  /** JSON up to this length needs no validation limit. */
  readonly smallLength: number;
  /** Returns whether a value is now fully converted. It changes only the JSON of a message or a publisher. */
  readonly quickWalk: (value: unknown, source: Source, json?: string, hasLong?: boolean) => boolean;
  readonly write: typeof validatedJson;
}

/** The binary client passes one in. A page does without, to keep its bundle small. */
export type Planner = (validator: StandardValidator) => Plan;
