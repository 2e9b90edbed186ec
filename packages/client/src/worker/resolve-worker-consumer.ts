import { DEAD_LETTER_SUFFIX, parentTopicOf, type Random, RETRY_SUFFIX } from "@pulsewire/protocol/internal";
import type { ConsumerOptions } from "../consumer/options/consumer-options.ts";
import { type ResolvedConsumerOptions, resolveConsumerOptions } from "../consumer/options/resolve-consumer-options.ts";

/** Resolves the options of a worker's consumer, whose pattern skips retry and dead letter topics. */
export function resolveWorkerConsumer(
  options: ConsumerOptions<unknown>,
  random: Random,
): ResolvedConsumerOptions<unknown> {
  const resolved = resolveConsumerOptions(options, random);
  const { selection } = resolved;
  if (selection.kind !== "pattern") return resolved;
  // Otherwise a worker would handle the retries of other subscriptions, and two workers would pass a dead letter back
  // and forth forever. A pattern that names such topics asks for them.
  const skipped = [DEAD_LETTER_SUFFIX, RETRY_SUFFIX].filter(
    (suffix) => !String(options.topicsPattern).includes(suffix),
  );
  const matches = (topic: string): boolean =>
    selection.pattern.matches(topic) && !skipped.some((suffix) => parentTopicOf(topic).endsWith(`-${suffix}`));
  return { ...resolved, selection: { ...selection, pattern: { ...selection.pattern, matches } } };
}
