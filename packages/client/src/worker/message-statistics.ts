import { type Channel, channel } from "node:diagnostics_channel";
import type { Message } from "../message.ts";
import type { MessageOutcome, SettledDiagnostics } from "../monitoring/channels.ts";

const settled: Channel = channel("pulsewire:message:settled");

/** Counts a consumer's message outcomes and publishes them to the diagnostics channel. */
export class MessageStatistics {
  readonly topic: string;
  readonly subscription: string;
  readonly counts: Record<MessageOutcome, number> = { handled: 0, retried: 0, deadLettered: 0 };
  /** Requests skipped because their deadline had passed. */
  expired = 0;
  /** Messages taken but not yet settled, including those awaiting a manual ack. */
  held = 0;
  /** Undefined without the `circuitBreaker` option, and once the scheduler has stopped for good. */
  breaker: "closed" | "open" | "halfOpen" | undefined;

  constructor(topic: string, subscription: string) {
    this.topic = topic;
    this.subscription = subscription;
  }

  count(message: Message<unknown>, outcome: MessageOutcome): void {
    this.counts[outcome] += 1;
    if (!settled.hasSubscribers) return;
    const { topic, subscription } = this;
    settled.publish({ topic, subscription, message, outcome } satisfies SettledDiagnostics);
  }
}
