import { DEAD_LETTER_SUFFIX, parentTopicOf, RETRY_SUFFIX } from "@pulsewire/protocol/internal";
import type { TopicSelection } from "./topic-selection.ts";

/** An option that makes a pattern skip retry and dead letter topics. Registered, so that two copies of the package share it. */
export const SKIPS_FAILURE_TOPICS: unique symbol = Symbol.for("pulsewire.skipsFailureTopics");

/**
 * Applies {@link SKIPS_FAILURE_TOPICS}. Without it, a handler would get the retries of other subscriptions, and two handlers
 * would pass a dead letter back and forth forever. A pattern that names such topics asks for them.
 */
export function skipFailureTopics(
  selection: TopicSelection,
  options: { readonly topicsPattern?: unknown },
): TopicSelection {
  if (selection.kind !== "pattern" || !(SKIPS_FAILURE_TOPICS in options)) return selection;
  const skipped = [DEAD_LETTER_SUFFIX, RETRY_SUFFIX].filter(
    (suffix) => !String(options.topicsPattern).includes(suffix),
  );
  const matches = (topic: string): boolean =>
    selection.pattern.matches(topic) && !skipped.some((suffix) => parentTopicOf(topic).endsWith(`-${suffix}`));
  return { ...selection, pattern: { ...selection.pattern, matches } };
}
