import type { MessageMetadata } from "@pulsewire/protocol";
import { isSegment, parentTopicOf, warnOnce } from "@pulsewire/protocol/internal";
import { isRetryPartition } from "../dead-letter/retry-topics.ts";
import type { PartitionContext } from "../partition-context.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";

/** A broker that delays messages still delivers them early by its tick, and by the difference between the clocks. */
const TOLERANCE_MS = 5000;

const POSSIBLE_CAUSES =
  "Delayed delivery may be turned off: check the delayed-delivery policy. " +
  "Other possible causes are a long tick in that policy, and a clock that is behind the broker's";

/** Whether a partition's consumer should warn of a message that arrives before its time. */
export function watchesDelays<T>({ options }: PartitionContext<T>): boolean {
  // `EarlyRetries` holds a retry until it is due.
  return options.peeks !== true && !isRetryPartition(options);
}

/** Warns, once per subscription and topic, if a message is not due yet. Returns whether that is so. */
export function warnIfEarly<T>(partition: PartitionContext<T>, metadata: MessageMetadata): boolean {
  const { options, clock, context, isPersistent, autoAcknowledge: isReader } = partition;
  // A producer whose clock is ahead can set a time in the future without asking for a delay.
  const earlyMs = Number(metadata.deliverAtTime) - Math.max(clock.now(), Number(metadata.publishTime));
  const canDelay = isPersistent && !isOrdered(options.subscriptionType);
  if (earlyMs <= (canDelay ? TOLERANCE_MS : 0)) return false;
  const topic = parentTopicOf(options.topic);
  const subscription = isReader || options.hasGeneratedName ? undefined : options.subscription;
  const receiver =
    subscription === undefined ? `a ${isReader ? "reader" : "consumer"}` : `subscription "${subscription}"`;
  const reason = canDelay ? `. ${POSSIBLE_CAUSES}` : `, because ${causeOf(partition)}`;
  const text = `${receiver} on ${topic} got a message before its delivery delay had passed${reason}`;
  warnOnce(context.logger, "PULSEWIRE_DELAY_IGNORED", text, { topic, subscription });
  return true;
}

function causeOf<T>({ options, isPersistent, autoAcknowledge: isReader, taker }: PartitionContext<T>): string {
  if (!isPersistent) return "non-persistent topics ignore delays: use a persistent topic";
  if (isReader) {
    return "readers and event streams ignore delays: delay the message on another topic, and let a worker publish it here";
  }
  if (isSegment(options.topic)) return "stream consumers ignore delays: use a Shared subscription";
  if (taker?.keepsOrder) return 'ordering "topic" ignores delays: set ordering to "key" or "none"';
  return `${options.subscriptionType} subscriptions ignore delays: set subscriptionType to Shared or Key_Shared`;
}
