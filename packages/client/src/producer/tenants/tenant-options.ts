// The options of a producer for a whole family, or for one of its members.
import { type DefinitionParts, escapedIdIn, invalidOption, type OptionProblem } from "@pulsewire/protocol/internal";
import type { TopicFamily } from "@pulsewire/protocol/topics";
import { InvalidConfigurationError } from "../../errors.ts";
import { type HiddenProducerOptions, TENANCY } from "../../hidden-options/sending.ts";
import type { ProducerOptions } from "../producer-options.ts";

type Checked = Pick<ProducerOptions, "topic" | "name" | "accessMode" | "initialSequenceId" | "initialSubscriptionName">;

/**
 * Returns the options to add for a definition with `topicPer`. Its retry and dead letter topics get none.
 *
 * @param family set if the producer serves all tenants
 * @throws InvalidConfigurationError for options that cannot work
 */
export function tenantOptions(
  options: Checked,
  parts: DefinitionParts,
  family?: TopicFamily,
): Pick<ProducerOptions, "initialSubscriptionName"> & HiddenProducerOptions {
  if (parts.topicPer === undefined || (family === undefined && escapedIdIn(options.topic) === undefined)) return {};
  const { subscription } = parts.topicPer;
  const problems: OptionProblem[] = [];
  const allowOnly = (name: keyof Checked, allowed: string | undefined, expected: string): void => {
    const given = options[name];
    if (given !== undefined && given !== allowed) problems.push(invalidOption(name, given, expected));
  };
  const letsGo = "because a tenant's producer closes when it is idle";
  allowOnly("initialSubscriptionName", subscription, `omitted, because topicPer sets it to "${subscription}"`);
  allowOnly("accessMode", "Shared", `"Shared" or omitted, ${letsGo}`);
  allowOnly("initialSequenceId", undefined, `omitted, ${letsGo}; give each message an idempotencyKey`);
  if (family !== undefined) allowOnly("name", undefined, "omitted for a whole family; name a producer of for(id)");
  if (problems.length > 0) throw new InvalidConfigurationError("producer options", problems);
  return { initialSubscriptionName: subscription, [TENANCY]: { parts, family } };
}
