import type { OptionReader } from "../option-reader.ts";
import { readsNonPersistent } from "./handling-plan.ts";
import type { ConsumerPlan, EventRegistration } from "./plan-consumers.ts";

/** Records the options that would settle a transactional handler's message outside its transaction. */
export function checkTransactional(plan: ConsumerPlan, read: OptionReader): void {
  const { events, options } = plan;
  const transactional = events.filter((event) => event.transactional === true);
  if (transactional.length === 0) return;
  const subject = "for a transactional handler";
  if (options.ackMode === "manual") read.problem("ackMode", "manual", `auto ${subject}`);
  // A crash between the copy and the acknowledgement would leave two messages, and both would commit.
  if (options.retry.mode === "retryTopic") read.problem("retry.mode", "retryTopic", `nack or inline ${subject}`);
  // Only a durable subscription can take part in a transaction.
  if (options.broadcast) read.problem("broadcast", true, `false ${subject}`);
  if (readsNonPersistent(plan)) read.problem("transactional", true, "false for a non-persistent topic");
  if (transactional.some((event) => events.some((other) => other !== event && mayShareEvents(event, other)))) {
    read.problem("subscription", options.subscription, `unique ${subject}, unless filters keep the handlers apart`);
  }
}

function mayShareEvents({ filter: first }: EventRegistration, { filter: second }: EventRegistration): boolean {
  return !first || !second || first.property !== second.property || first.equals === second.equals;
}
