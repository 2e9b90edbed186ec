// The defaults that differ between the server of `PulsarModule` and `new PulsarServer()`.
import { type HandlingDefaults, safestRetryMode } from "@pulsewire/client/internal";
import type { PulsarConsumerOptions } from "./handler-options.ts";
import { readsNonPersistent } from "./handling-plan.ts";
import type { Registration } from "./plan-consumers.ts";

export type ServerDefaults = Pick<HandlingDefaults, "subscriptionInitialPosition" | "retryMode">;

export const CONSTRUCTOR_DEFAULTS: ServerDefaults = { subscriptionInitialPosition: "Latest", retryMode: "nack" };

/** Returns a worker's defaults, where they fit the handlers of one consumer. */
export function moduleDefaultsOf(
  topic: string | RegExp,
  handlers: readonly Registration[],
  { broadcast, ackMode, consumer = {} }: PulsarConsumerOptions,
): ServerDefaults {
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
