import { isNonPersistent, type Logger, warnOnce } from "@pulsewire/protocol/internal";
import { takerOf } from "../receiving/message-taker.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import type { ResolvedConsumerOptions } from "./resolve-consumer-options.ts";

/** Warns of the options that others make useless. */
export function warnOfIgnoredOptions<T>(options: ResolvedConsumerOptions<T>, logger: Logger): void {
  // A server's caller chose these options, so the operator cannot fix them.
  if (options.memoryAccount !== undefined) return;
  const { subscription, subscriptionType: type, selection, messageListener } = options;
  const warn = (text: string): void =>
    warnOnce(logger, "PULSEWIRE_IGNORED_OPTION", `subscription "${subscription}" ignores ${text}`, { subscription });
  if (options.priorityLevel > 0 && (type === "Exclusive" || type === "Key_Shared")) {
    warn(`priorityLevel, because it is ${type}: remove the option, or use a Shared or Failover subscription`);
  }
  if (options.listenerConcurrency > 1 && messageListener === undefined) {
    warn("listenerConcurrency, because it has no messageListener: remove the option, or set a listener");
  }
  if (options.replicateSubscriptionState && options.subscriptionMode === "NonDurable") {
    warn("replicateSubscriptionState, because it is NonDurable: remove one of the two options");
  }
  const backoff = options.negativeAckRedeliveryBackoff;
  const grows = backoff !== undefined && backoff.multiplier > 1 && backoff.maxDelayMs > backoff.minDelayMs;
  // A worker always sets the backoff, and counts attempts itself.
  if (grows && isOrdered(type) && takerOf(messageListener) === undefined) {
    warn(
      `the growth of negativeAckRedeliveryBackoff, because the broker counts no redeliveries on ${type}: use a Shared or Key_Shared subscription, or a worker`,
    );
  }
  const topics = selection.kind === "topics" ? selection.topics : [options.topic];
  if (options.ackTimeoutMs > 0 && topics.every(isNonPersistent)) {
    warn("ackTimeoutMs, because a non-persistent topic cannot redeliver: remove the option, or use a persistent topic");
  }
}
