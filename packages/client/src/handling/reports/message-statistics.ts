import type { Message } from "../../message.ts";
import {
  handlingStarted,
  type MessageOutcome,
  messageSettled,
  type SettledDiagnostics,
} from "../../monitoring/channels.ts";
import { HandlerStatistics } from "./handler-statistics.ts";

export const BREAKER_STATES = ["closed", "open", "halfOpen"] as const;

const SUBSCRIBED: unique symbol = Symbol.for("pulsewire.subscribedHandlers");

/** The parts of a consumer that its public interface omits. */
interface WatchedConsumer {
  readonly topic: string;
  readonly serviceUrl?: string | undefined;
  readonly ended?: Promise<void>;
}

/**
 * Returns the statistics of the process's open consumers. The map is global, because a process may load this package as
 * both ESM and CommonJS.
 */
export function subscribedStatistics(): Map<object, MessageStatistics> {
  const shared = globalThis as { [SUBSCRIBED]?: Map<object, MessageStatistics> };
  shared[SUBSCRIBED] ??= new Map();
  return shared[SUBSCRIBED];
}

/**
 * Counts a consumer's message outcomes and publishes them to the diagnostics channel. A message counts as handled when
 * it is acknowledged, and so does a NestJS request that was answered with an error.
 */
export class MessageStatistics {
  readonly topic: string;
  readonly subscription: string;
  readonly counts: Record<MessageOutcome, number> = { handled: 0, retried: 0, deadLettered: 0 };
  readonly handlers: HandlerStatistics[] = [];
  /** Requests skipped because their deadline had passed. */
  expired = 0;
  /** Messages taken from the receiver queue but not yet settled, including those awaiting a manual ack. */
  held = 0;
  /** The circuit breaker's state. Undefined without the `circuitBreaker` option, and while there is no consumer. */
  breaker: (typeof BREAKER_STATES)[number] | undefined;
  #consumer: WatchedConsumer | undefined;

  constructor(topic: string, subscription: string) {
    this.topic = topic;
    this.subscription = subscription;
  }

  get serviceUrl(): string | undefined {
    return this.#consumer?.serviceUrl;
  }

  addHandler(name?: string): HandlerStatistics {
    const handler = new HandlerStatistics(this, name);
    this.handlers.push(handler);
    return handler;
  }

  /** Lists these statistics in {@link subscribedStatistics} until the consumer ends. */
  watch(consumer: WatchedConsumer): void {
    this.#consumer = consumer;
    subscribedStatistics().set(consumer, this);
    void consumer.ended?.then(() => subscribedStatistics().delete(consumer));
    handlingStarted.publish(undefined);
  }

  count(message: Message<unknown>, outcome: MessageOutcome): void {
    this.counts[outcome] += 1;
    if (!messageSettled.hasSubscribers) return;
    const { topic, subscription, serviceUrl } = this;
    messageSettled.publish({ topic, subscription, serviceUrl, message, outcome } satisfies SettledDiagnostics);
  }
}
