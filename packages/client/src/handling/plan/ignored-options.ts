import type { HandlingPlan } from "./handling-plan.ts";

/** Describes the options that others make useless. Each text continues a sentence that starts with the handler's name. */
export function ignoredOptionsOf({ options, consumer, isManual }: HandlingPlan): string[] {
  const texts: string[] = [];
  if (consumer.ackTimeoutMs && options.ordering !== "none" && isManual !== true) {
    texts.push("ignores consumer.ackTimeoutMs, because a redelivery would break its ordering: use handlerTimeoutMs");
  }
  if (options.retry.onExhausted === "ack" && options.deadLetter !== false) {
    texts.push('ignores retry.onExhausted "ack", because it has a dead letter topic: set deadLetter to false');
  }
  return texts;
}
