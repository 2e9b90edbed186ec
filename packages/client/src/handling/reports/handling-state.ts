import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { Consumer, ConsumerState, ConsumerStateChange } from "../../consumer/consumer.ts";
import { type PulsarError, TopicTerminatedError } from "../../errors.ts";
import type { HandlingReports } from "../settlement.ts";

/** A topic that moves to another broker is normally back sooner. */
const WARN_AFTER_MS = 5000;

type WatchedConsumer = Consumer<unknown> & { readonly endOfInput?: "terminated" | "lost" | undefined };

interface StateReports extends Pick<HandlingReports, "onWarning"> {
  onChange(change: ConsumerStateChange): void;
  /** One topic has failed, and the state has not changed because of it. */
  onTopicFailed(topic: string, error: PulsarError): void;
}

/**
 * Derives the state of a worker or NestJS handler from its consumer, and warns of outages. The state is `failed` once no
 * new message can arrive, even if the consumer is still open. It is left open to finish the pending retries.
 */
export class WorkerState {
  readonly #consumer: WatchedConsumer;
  readonly #clock: Clock;
  readonly #reports: StateReports;
  #reported: ConsumerState = "ready";
  #lastError: PulsarError | undefined;
  #timer: Timer | undefined;
  #hasWarned = false;

  constructor(consumer: WatchedConsumer, clock: Clock, reports: StateReports) {
    this.#consumer = consumer;
    this.#clock = clock;
    this.#reports = reports;
    consumer.on("stateChange", ({ error }) => this.#update(error));
    consumer.on("endOfTopic", () => this.#update());
    consumer.on("topicFailed", ({ topic, error }) => {
      if (this.current !== "failed" || this.#reported === "failed") reports.onTopicFailed(topic, error);
      this.#update(error);
    });
    // It changed while subscribing. The caller adds its listeners first.
    if (this.current !== "ready") this.#timer = clock.setTimeout(() => this.#update(), 0);
  }

  get current(): ConsumerState {
    const { state, endOfInput } = this.#consumer;
    return endOfInput !== undefined && (state === "ready" || state === "reconnecting") ? "failed" : state;
  }

  /** Whether it has only failed because it has read its terminated topics to their end. */
  get isTerminated(): boolean {
    return this.#consumer.endOfInput === "terminated" && this.#consumer.state !== "failed";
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
    this.#reports.onChange(error === undefined ? { state } : { state, error });
  }

  #failure(): PulsarError | undefined {
    if (!this.isTerminated) return this.#lastError;
    return new TopicTerminatedError("the topic is terminated and has no more messages", {
      topic: this.#consumer.topic,
    });
  }

  #warn(): void {
    this.#hasWarned = true;
    const reason = this.#lastError === undefined ? "" : `: ${this.#lastError.message}`;
    const text = `has been disconnected for ${WARN_AFTER_MS / 1000} s and keeps trying to reconnect${reason}`;
    this.#reports.onWarning(this.#consumer.topic, "PULSEWIRE_DISCONNECTED", text);
  }
}
