import { type HandlingDefaults, safestRetryMode } from "@pulsewire/client/internal";
import type { PulsarConsumerOptions } from "./handler-options.ts";
import { readsNonPersistent } from "./handling-plan.ts";
import type { Registration } from "./plan-consumers.ts";

export type HandlerDefaults = Pick<HandlingDefaults, "subscriptionInitialPosition" | "retryMode">;

/** Returns a worker's defaults, where they fit the handlers of one consumer. */
export function handlerDefaultsOf(
  topic: string | RegExp,
  handlers: readonly Registration[],
  { broadcast, ackMode, consumer = {} }: PulsarConsumerOptions,
): HandlerDefaults {
  // A caller soon stops waiting, so requests are not worth another topic and its grants.
  const events = handlers.filter(({ isEvent }) => isEvent);
  const isSettledElsewhere = ackMode === "manual" || events.some(({ options }) => options.transactional);
  return {
    // A broadcast has a new subscription at each start, which would replay the topic.
    subscriptionInitialPosition: broadcast ? "Latest" : "Earliest",
    retryMode: safestRetryMode({
      readsNonPersistent: readsNonPersistent({ topic, options: { consumer } }),
      mayUseRetryTopic: typeof topic === "string" && events.length > 0 && !broadcast && !isSettledElsewhere,
    }),
  };
}
