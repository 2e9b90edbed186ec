import { type AcceptedBody, checkBody } from "@pulsewire/client/internal";
import { partsOf } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { toHttpProblem } from "../http/problem-of.ts";
import { applicationFaults } from "../http/route-log.ts";

/** The schema must be loaded. @throws HttpProblem if {@link checkBody} refuses the value */
export function definedValue(topic: TopicDefinition, given: unknown): AcceptedBody {
  const result = checkBody(partsOf(topic), given);
  if (result.problem === undefined) return result;
  const problem = toHttpProblem(result.problem);
  if (result.isFault) applicationFaults.add(problem);
  throw problem;
}
