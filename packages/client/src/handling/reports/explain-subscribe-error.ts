import { isRetryTopic } from "@pulsewire/protocol/internal";
import { AuthorizationError, ConsumerBusyError, PulsarError, TopicNotFoundError } from "../../errors.ts";
import type { HandlingPlan } from "../plan/handling-plan.ts";

/** Adds the cause or remedy that the broker's error for a subscribe omits. */
export function explainSubscribeError(error: unknown, { options, label }: HandlingPlan): unknown {
  if (!PulsarError.isPulsarError(error)) return error;
  const { subscription, subscriptionType, retry } = options;
  const context = { topic: error.topic, serverError: error.serverError, cause: error };
  if (error.code === "CONSUMER_BUSY") {
    const place = `subscription ${subscription} on ${label}`;
    const message = `${place} is in use and cannot be joined as ${subscriptionType}: ${error.message}`;
    return new ConsumerBusyError(message, context);
  }
  if (retry.mode !== "retryTopic" || !isRetryTopic(error.topic ?? "", subscription)) return error;
  const advice = 'and the dead letter topic, or set retry.mode to "inline" to need only the latter';
  if (error.code === "TOPIC_NOT_FOUND") {
    return new TopicNotFoundError(`the retry topic does not exist: create it ${advice}: ${error.message}`, context);
  }
  return error.code === "AUTHORIZATION"
    ? new AuthorizationError(
        `the retry topic is not permitted: grant access to it ${advice}: ${error.message}`,
        context,
      )
    : error;
}
