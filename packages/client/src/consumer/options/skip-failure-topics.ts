import { DEAD_LETTER_SUFFIX, parentTopicOf, RETRY_SUFFIX } from "@pulsewire/protocol/internal";
import { type HiddenConsumerOptions, SKIPS_FAILURE_TOPICS } from "../../hidden-options/receiving.ts";
import type { TopicSelection } from "./topic-selection.ts";

/**
 * Applies {@link SKIPS_FAILURE_TOPICS}. Without it, a handler would get the retries of other subscriptions, and two handlers
 * would pass a dead letter back and forth forever. A pattern that names such topics asks for them.
 */
export function skipFailureTopics(
  selection: TopicSelection,
  options: { readonly topicsPattern?: unknown } & HiddenConsumerOptions,
): TopicSelection {
  if (selection.kind !== "pattern" || !options[SKIPS_FAILURE_TOPICS]) return selection;
  const skipped = [DEAD_LETTER_SUFFIX, RETRY_SUFFIX].filter(
    (suffix) => !String(options.topicsPattern).includes(suffix),
  );
  const matches = (topic: string): boolean =>
    selection.pattern.matches(topic) && !skipped.some((suffix) => parentTopicOf(topic).endsWith(`-${suffix}`));
  return { ...selection, pattern: { ...selection.pattern, matches } };
}
