import type { ConsumerContext } from "../consumer/consumer-context.ts";
import type { ResolvedConsumerOptions } from "../consumer/options/resolve-consumer-options.ts";
import { PartitionConsumer } from "../consumer/partition-consumer.ts";
import { settleAll } from "../consumer/promises.ts";
import { LookupError } from "../errors.ts";
import { retry } from "../session/retry.ts";
import { FOLLOWS_MIGRATION, type Layout, type Segment } from "../topics/layout.ts";
import { hasCode } from "../util/has-code.ts";

/**
 * Creates a durable subscription on every segment that lacks it, including those that the consumer reads later or never.
 *
 * The initial position only applies to a new subscription. Where it exists on an ancestor, the segment is newer than the
 * subscription and is read from its start.
 */
export async function createCursors<T>(
  layout: Layout,
  options: ResolvedConsumerOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<void> {
  const sealed = layout.segments.filter(({ isSealed }) => isSealed);
  const attach = (segment: Segment, own: Partial<ResolvedConsumerOptions<T>>): Promise<void> =>
    attachBriefly(segment, { ...options, ...own }, context, signal);
  const subscribed = new Set<Segment>();
  const probe = (segment: Segment): Promise<void> =>
    // The protocol has no query for a subscription, but a durable one prevents a non-durable one of the same name.
    attach(segment, { subscriptionMode: "NonDurable" }).catch((error: unknown) => {
      if (!hasCode(error, "NOT_ALLOWED")) throw error;
      subscribed.add(segment);
    });
  if (options.subscriptionInitialPosition === "Latest") await settleAll(sealed.map(probe));
  const newer = layout.descendantsOf((segment) => subscribed.has(segment));
  const create = (segment: Segment): Promise<void> =>
    attach(segment, newer.has(segment) ? { subscriptionInitialPosition: "Earliest" } : {});
  // Children first, or another consumer that is starting would take the subscription for an older one.
  await settleAll(layout.active.map(create));
  for (const segment of sealed.toReversed()) if (!subscribed.has(segment)) await create(segment);
}

/** Creates a durable subscription at the start of segments that are newer than it. */
export function createLaterCursors<T>(
  segments: readonly Segment[],
  options: ResolvedConsumerOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<void> {
  const fromStart = { ...options, subscriptionInitialPosition: "Earliest" } as const;
  return settleAll(segments.map((segment) => attachBriefly(segment, fromStart, context, signal)));
}

/** Subscribes without requesting messages, then closes the consumer. */
function attachBriefly<T>(
  segment: Segment,
  given: ResolvedConsumerOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<void> {
  const { topic } = segment;
  const options: ResolvedConsumerOptions<T> = {
    ...given,
    topic,
    // A namespace can disable types, and these are the ones that the consumer needs for its segments anyway.
    subscriptionType: given.subscriptionType === "Shared" ? "Shared" : "Exclusive",
    startPaused: true,
    forceTopicCreation: false,
    properties: FOLLOWS_MIGRATION,
    interceptors: [],
    messageListener: undefined,
  };
  const attempt = async (): Promise<void> => {
    const consumer = new PartitionConsumer({ options, context, partitionIndex: -1 });
    try {
      await consumer.open(signal);
      await consumer.close();
    } catch (cause) {
      // Other consumers are attached, so the subscription exists. Or the segment has been drained and deleted.
      if (hasCode(cause, "CONSUMER_BUSY") || (segment.isSealed && hasCode(cause, "TOPIC_NOT_FOUND"))) return;
      // The segment is still being created, or another consumer is probing it.
      const isProbed = hasCode(cause, "NOT_ALLOWED") && cause.message.includes("NonDurable subscription");
      if (isProbed || hasCode(cause, "TOPIC_NOT_FOUND")) throw new LookupError(cause.message, { topic, cause });
      throw cause;
    }
  };
  return retry(attempt, { ...context, timeoutMs: context.operationTimeoutMs, signal });
}
