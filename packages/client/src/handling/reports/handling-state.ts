import type { Clock, Timer } from "@pulsewire/protocol/internal";
import { retriedRefusalOf } from "../../client-internals.ts";
import type { Consumer, ConsumerState } from "../../consumer/consumer.ts";
import { describeFailure } from "../../consumer/consumer-problems.ts";
import { OutageWatch } from "../../consumer/outage-watch.ts";
import type { Closable } from "../../core/client-context.ts";
import { type PulsarError, TopicTerminatedError } from "../../errors.ts";
import type { HandlingReports } from "./handling-reports.ts";

type WatchedConsumer = Consumer<unknown> &
  Pick<Closable, "problem"> & { readonly endOfInput?: "terminated" | "lost" | undefined };

/**
 * Derives the state of a worker or NestJS handler from its consumer, and warns of outages. The state is `failed` once
 * no new message can arrive, even though the consumer may stay open to finish the pending retries.
 */
export class HandlingState {
  readonly #consumer: WatchedConsumer;
  readonly #clock: Clock;
  readonly #reports: HandlingReports;
  readonly #client: object | undefined;
  #reported: ConsumerState = "ready";
  #lastError: PulsarError | undefined;
  readonly #timer: Timer | undefined;
  readonly #outages: OutageWatch;

  constructor(consumer: WatchedConsumer, clock: Clock, reports: HandlingReports, client: object | undefined) {
    this.#client = client;
    this.#consumer = consumer;
    this.#clock = clock;
    this.#reports = reports;
    this.#outages = new OutageWatch(
      clock,
      () => this.#causeOfOutage(),
      (code, text) => reports.onWarning(consumer.topic, code, text),
    );
    consumer.on("stateChange", ({ error }) => this.#update(error));
    consumer.on("endOfTopic", () => this.#update());
    consumer.on("topicFailed", ({ topic, error }) => {
      if (this.current !== "failed" || this.#reported === "failed") reports.onConsumerFailed(topic, error, true);
      this.#update(error);
    });
    // The state changed while subscribing. The report waits until the application has added its listeners.
    if (this.current !== "ready") this.#timer = clock.setTimeout(() => this.#update(), 0);
  }

  get current(): ConsumerState {
    const { state, endOfInput } = this.#consumer;
    return endOfInput !== undefined && (state === "ready" || state === "reconnecting") ? "failed" : state;
  }

  /** Whether the state is only `failed` because the consumer has read its terminated topics to their end. */
  get isTerminated(): boolean {
    return this.#consumer.endOfInput === "terminated" && this.#consumer.state !== "failed";
  }

  get problem(): string | undefined {
    return this.current === "failed" ? describeFailure(this.#failure()) : this.#consumer.problem;
  }

  #update(cause?: PulsarError): void {
    const state = this.current;
    this.#lastError = cause ?? this.#lastError;
    if (state === this.#reported) return;
    this.#reported = state;
    this.#clock.clearTimeout(this.#timer);
    this.#outages.onStateChange(state);
    const error = state === "failed" ? this.#failure() : cause;
    this.#reports.onStateChange(this.#consumer, error === undefined ? { state } : { state, error });
  }

  #failure(): PulsarError | undefined {
    if (!this.isTerminated) return this.#lastError;
    return new TopicTerminatedError("the topic is terminated and has no more messages", {
      topic: this.#consumer.topic,
    });
  }

  /**
   * Returns the error to name in an outage warning. Prefers the reason for a refused reconnect, such as a new schema,
   * to the error that ended the connection.
   */
  #causeOfOutage(): PulsarError | undefined {
    const refusalOf = (topic = ""): PulsarError | undefined => this.#client && retriedRefusalOf(this.#client, topic);
    return refusalOf(this.#lastError?.topic) ?? refusalOf(this.#consumer.topic) ?? this.#lastError;
  }
}
