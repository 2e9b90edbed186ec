import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { Consumer, ConsumerState } from "../../consumer/consumer.ts";
import { describeFailure } from "../../consumer/consumer-problems.ts";
import type { Closable } from "../../core/client-context.ts";
import { retriedRefusalOf } from "../../core/retried-refusals.ts";
import { type PulsarError, TopicTerminatedError } from "../../errors.ts";
import type { HandlingReports } from "./handling-reports.ts";

/** A disconnect of this length gets a warning. A topic that moves to another broker is normally back sooner. */
const WARN_AFTER_MS = 5000;

type WatchedConsumer = Consumer<unknown> &
  Pick<Closable, "problem"> & { readonly endOfInput?: "terminated" | "lost" | undefined };

/**
 * Derives the state of a worker or NestJS handler from its consumer, and warns of outages. The state is `failed` once no
 * new message can arrive, even if the consumer is still open. It is left open to finish the pending retries.
 */
export class HandlingState {
  readonly #consumer: WatchedConsumer;
  readonly #clock: Clock;
  readonly #reports: HandlingReports;
  readonly #client: object | undefined;
  #reported: ConsumerState = "ready";
  #lastError: PulsarError | undefined;
  #timer: Timer | undefined;
  #hasWarned = false;

  constructor(consumer: WatchedConsumer, clock: Clock, reports: HandlingReports, client: object | undefined) {
    this.#client = client;
    this.#consumer = consumer;
    this.#clock = clock;
    this.#reports = reports;
    consumer.on("stateChange", ({ error }) => this.#update(error));
    consumer.on("endOfTopic", () => this.#update());
    consumer.on("topicFailed", ({ topic, error }) => {
      if (this.current !== "failed" || this.#reported === "failed") reports.onTopicFailed(consumer, topic, error);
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
    const { topic } = this.#consumer;
    this.#lastError = cause ?? this.#lastError;
    if (state === this.#reported) return;
    this.#reported = state;
    this.#clock.clearTimeout(this.#timer);
    if (state === "reconnecting") this.#timer = this.#clock.setTimeout(() => this.#warn(), WARN_AFTER_MS);
    if (state === "ready" && this.#hasWarned)
      this.#reports.onWarning(topic, "PULSEWIRE_RECONNECTED", "has reconnected");
    this.#hasWarned = false;
    const error = state === "failed" ? this.#failure() : cause;
    this.#reports.onStateChange(this.#consumer, error === undefined ? { state } : { state, error });
  }

  #failure(): PulsarError | undefined {
    if (!this.isTerminated) return this.#lastError;
    return new TopicTerminatedError("the topic is terminated and has no more messages", {
      topic: this.#consumer.topic,
    });
  }

  #warn(): void {
    this.#hasWarned = true;
    // What refuses the reconnect, such as a new schema, matters more than what ended the connection.
    const refusalOf = (topic = ""): PulsarError | undefined => this.#client && retriedRefusalOf(this.#client, topic);
    const cause = refusalOf(this.#lastError?.topic) ?? refusalOf(this.#consumer.topic) ?? this.#lastError;
    const reason = cause === undefined ? "" : `: ${cause.message}`;
    const text = `has been disconnected for ${WARN_AFTER_MS / 1000} s and keeps trying to reconnect${reason}`;
    this.#reports.onWarning(this.#consumer.topic, "PULSEWIRE_DISCONNECTED", text);
  }
}
