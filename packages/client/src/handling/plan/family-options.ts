import type { BaseOptionReader } from "@pulsewire/protocol/internal";
import type { HandlingOptions } from "./handling-options.ts";

interface FamilyHandling {
  /** The subscription in the definition's `topicPer`. */
  readonly subscription: string;
  readonly hasBatch: boolean;
  readonly isDurable: boolean;
}

/** Rejects the options in `read` that would lose a family's jobs, or let one tenant hold up another. */
export function checkFamily(read: BaseOptionReader, options: HandlingOptions, family: FamilyHandling): void {
  if (options.subscription !== family.subscription) {
    const expected = `omitted or "${family.subscription}", because topicPer keeps a new tenant's jobs for no other`;
    read.problem("subscription", options.subscription, expected);
  }
  if (options.ordering === "key") {
    read.reject("ordering", `"topic" or "none" with topicPer, because one tenant's failing keys would stop all others`);
  }
  if (family.hasBatch) read.problem("batch", {}, "omitted with topicPer, because a batch would mix tenants");
  if (options.shareWork) read.reject("shareWork", "false with topicPer");
  if (!family.isDurable) read.problem("the subscription", "NonDurable", "durable with topicPer");
  const { topic } = options.deadLetter || {};
  if (topic !== undefined) {
    read.problem("deadLetter.topic", topic, "omitted with topicPer, because each tenant has its own dead letter topic");
  }
}
