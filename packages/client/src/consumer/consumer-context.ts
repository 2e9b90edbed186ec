import type { ClientContext } from "../core/client-context.ts";
import type { Producer } from "../producer/producer.ts";
import type { ResolvedProducerOptions } from "../producer/producer-options.ts";
import type { Limiter } from "../util/limiter.ts";
import type { HistoryChange } from "./consumer.ts";
import type { ClosedTopicCheck } from "./subscription/closed-topic-check.ts";

/** The client's services, and a way to publish retries and dead letters to any kind of topic. */
export interface ConsumerContext extends ClientContext {
  /** The prefix of generated subscription names, once a broker has demanded one. */
  readonly rolePrefix?: { role: string | undefined };
  /** Limits the pending bytes of automatic dead letters, which have no caller to apply backpressure. */
  readonly deadLetterLimiter?: Limiter;
  readonly closedTopics?: ClosedTopicCheck | undefined;
  /** Emits the client's event. */
  readonly onHistoryChange?: (change: HistoryChange) => void;
  createProducer<T>(
    options: ResolvedProducerOptions<T>,
    context: ClientContext,
    signal: AbortSignal,
  ): Promise<Producer<T>>;
}
