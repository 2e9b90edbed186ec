// A NestJS controller publishes the result of its pipe, so the validator gets its own output.
import { isDate } from "node:util/types";
import type { DefinitionParts } from "@pulsewire/protocol/internal";
import { planOf } from "../schema/plan/planner.ts";
import { findLeaf } from "../util/find-leaf.ts";
import { schemaMismatch } from "./body-problems.ts";
import { type AcceptedBody, checkBody } from "./check-body.ts";
import type { Problem } from "./problem.ts";

const CHANGES_DATE =
  "the validator changes a Date in its own output, so another date would be published; " +
  "use z.date() or z.coerce.date() instead of transforming a string";

/**
 * Returns a 422 if a send would accept the value, but store another. Only a Date can cause that, because the validator
 * has already accepted the JSON of its output.
 */
export function secondValidationProblemOf(
  definition: DefinitionParts,
  body: unknown,
  { value, payload }: AcceptedBody,
): Problem | undefined {
  // A pure validator keeps its own output, and formatting each date again would be slow.
  if (definition.validator && planOf(definition.validator).survives?.(value, undefined)) return undefined;
  if (findLeaf(value, isDate) === undefined) return undefined;
  try {
    if (Buffer.compare(definition.schema.encode(value), payload) === 0) return undefined;
  } catch {
    // The send reports that, unless the controller converts the value first.
    return undefined;
  }
  // A field that differs on every run, such as the current time, is allowed.
  const again = checkBody(definition, body);
  if (again.problem !== undefined || Buffer.compare(again.payload, payload) !== 0) return undefined;
  return schemaMismatch(new TypeError(CHANGES_DATE));
}
