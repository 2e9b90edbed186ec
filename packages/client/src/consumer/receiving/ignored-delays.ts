import type { MessageMetadata } from "@pulsewire/protocol";
import { isSegment, parentTopicOf, warnOnce } from "@pulsewire/protocol/internal";
import { isRetryPartition } from "../dead-letter/retry-topics.ts";
import type { PartitionContext } from "../partition-context.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";

/**
 * An option for a reader that is meant to see every stored message, delayed or not. It is a registered symbol because the
 * package may be loaded both as CommonJS and as an ES module.
 */
export const PEEKS: unique symbol = Symbol.for("pulsewire.peeks");

export function peeks(options: object | undefined): boolean | undefined {
  return (options as { readonly [PEEKS]?: boolean } | undefined)?.[PEEKS];
}

/**
 * Whether a partition's consumer gets delayed messages at once, and should say so. A Shared subscription never does: there
 * a message is only early by the broker's tick, or by a difference between clocks.
 */
export function ignoresDelays<T>({ options, isPersistent }: PartitionContext<T>): boolean {
  // `reconsumeLater` has its own warning.
  if (options.peeks === true || isRetryPartition(options)) return false;
  return !isPersistent || isOrdered(options.subscriptionType);
}

/** Warns, once per subscription and topic, if a message is not due yet. Returns whether that is so. */
export function warnIfEarly<T>(partition: PartitionContext<T>, metadata: MessageMetadata): boolean {
  const { options, clock, context, autoAcknowledge: isReader } = partition;
  // A producer whose clock is ahead can set a time in the future without asking for a delay.
  if (Number(metadata.deliverAtTime) <= Math.max(clock.now(), Number(metadata.publishTime))) return false;
  const topic = parentTopicOf(options.topic);
  const subscription = isReader || options.hasGeneratedName ? undefined : options.subscription;
  const receiver =
    subscription === undefined ? `a ${isReader ? "reader" : "consumer"}` : `subscription "${subscription}"`;
  const text = `${receiver} on ${topic} got a message before its delivery delay had passed, because ${causeOf(partition)}`;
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
