import type { RetryMode } from "@pulsewire/client";
import { safestRetryMode } from "@pulsewire/client/internal";
import type { PulsarConsumerOptions } from "./handler-options.ts";
import { readsNonPersistent } from "./handling-plan.ts";
import type { Registration } from "./plan-consumers.ts";

/** Returns a worker's default, where it fits the handlers of one consumer. */
export function defaultRetryModeOf(
  topic: string | RegExp,
  handlers: readonly Registration[],
  { broadcast, ackMode, consumer = {} }: PulsarConsumerOptions,
): RetryMode {
  // A caller soon stops waiting, so requests are not worth another topic and its grants.
  const events = handlers.filter(({ isEvent }) => isEvent);
  const isSettledElsewhere = ackMode === "manual" || events.some(({ options }) => options.transactional);
  return safestRetryMode({
    readsNonPersistent: readsNonPersistent({ topic, options: { consumer } }),
    mayUseRetryTopic: typeof topic === "string" && events.length > 0 && !broadcast && !isSettledElsewhere,
  });
}
