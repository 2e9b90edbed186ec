import { randomUUID } from "node:crypto";
import {
  HandlerConsumer,
  type HandlingPlan,
  MessageStatistics,
  type RateLimiter,
  temporarySubscription,
} from "@pulsewire/client/internal";
import { isNonPersistent, sharedDeadLetterTopicOf, systemClock } from "@pulsewire/protocol/internal";
import { sourceOf } from "../wire/topics-pattern.ts";
import { type DispatchServices, MessageDispatch } from "./message-dispatch.ts";
import type { ConsumerPlan } from "./plan-consumers.ts";

export type Handlers = HandlerConsumer<MessageDispatch>;

/** Connects the handlers of one topic and subscription to the client's retry and settlement code. */
export function createHandlers(
  plan: ConsumerPlan,
  services: DispatchServices,
  rateLimiter: RateLimiter | undefined,
): Handlers {
  const statistics = new MessageStatistics(String(plan.topic), plan.options.subscription);
  return new HandlerConsumer(
    handlingPlanOf(plan),
    { clock: systemClock, reports: services.reports, statistics, rateLimiter },
    ({ calls }) => new MessageDispatch(plan, services, calls, statistics),
  );
}

export function handlingPlanOf(plan: ConsumerPlan): HandlingPlan {
  const { topic, options } = plan;
  const { broadcast, subscription, deadLetter, schema } = options;
  const { regexSubscriptionMode, patternAutoDiscoveryPeriodMs, ...others } = options.consumer;
  const isPattern = typeof topic !== "string";
  return {
    options,
    consumer: {
      // A broadcast needs one subscription per instance. The client's metrics group them by this form of name.
      ...(broadcast && temporarySubscription(`${subscription}-broadcast-${randomUUID()}`)),
      schema,
      ...others,
      ...(isPattern ? { topicsPattern: topic, regexSubscriptionMode, patternAutoDiscoveryPeriodMs } : { topic }),
    },
    deadLetterTopic:
      (deadLetter || undefined)?.topic ?? (isPattern ? undefined : sharedDeadLetterTopicOf(topic, subscription)),
    readsNonPersistent: readsNonPersistent(plan),
    maxHeldMessages: options.concurrency,
    controlsEachMessage: true,
  };
}

export function readsNonPersistent({ topic, options }: ConsumerPlan): boolean {
  if (typeof topic === "string") return isNonPersistent(topic);
  const mode = options.consumer.regexSubscriptionMode;
  return mode === undefined ? isNonPersistent(sourceOf(topic)) : mode !== "PersistentOnly";
}
