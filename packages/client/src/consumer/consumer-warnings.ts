import type { WarningCode } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../errors.ts";
import { operatorLogOf } from "../faults/background-faults.ts";
import type { Consumer, ConsumerStateChange, HistoryChange } from "./consumer.ts";
import type { ConsumerContext } from "./consumer-context.ts";
import { OutageWatch } from "./outage-watch.ts";

type Source = Pick<Consumer<unknown>, "subscription" | "topic" | "topics">;

/** Prints a consumer's or reader's outages and changes of history, once for all its partitions. */
export class ConsumerWarnings {
  readonly #consumer: Source;
  readonly #context: ConsumerContext;
  readonly #outages: OutageWatch | undefined;
  #lastError: PulsarError | undefined;
  /** The topics of the latest outage. */
  #unavailable = "";
  #hasPrintedChange = false;

  /** @param isHandled whether it belongs to a worker, which prints outages under its own name */
  constructor(consumer: Source, context: ConsumerContext, isHandled: boolean) {
    this.#consumer = consumer;
    this.#context = context;
    if (isHandled) return;
    const cause = (): PulsarError | undefined => context.refusals?.find(this.#disconnected[0] ?? "") ?? this.#lastError;
    this.#outages = new OutageWatch(context.clock, cause, (code, text) => {
      const isOutage = code === "PULSEWIRE_DISCONNECTED";
      const [topic = consumer.topic, ...others] = this.#disconnected;
      if (isOutage) this.#unavailable = others.length === 0 ? topic : `${topic} and ${others.length} more`;
      this.#warn(isOutage ? "outage" : "reconnect", code, this.#unavailable, text);
    });
  }

  onStateChange({ state, error }: ConsumerStateChange): void {
    this.#lastError = error;
    if (state === "ready") this.#hasPrintedChange = false;
    this.#outages?.onStateChange(state);
  }

  onHistoryChange(change: HistoryChange): void {
    this.#context.onHistoryChange?.(change);
    if (this.#hasPrintedChange) return;
    this.#hasPrintedChange = true;
    const text =
      "cannot resume from its last message id: the topic has another history, as after a failover or a restart without data. Messages may repeat or be missing";
    this.#warn("history change", "PULSEWIRE_HISTORY_CHANGED", change.topic, text);
  }

  get #disconnected(): string[] {
    return [...this.#consumer.topics].flatMap(([topic, state]) => (state === "reconnecting" ? [topic] : []));
  }

  #warn(kind: string, code: WarningCode, topic: string, text: string): void {
    const { subscription } = this.#consumer;
    const message = `subscription "${subscription}" on ${topic} ${text}`;
    operatorLogOf(this.#context.logger).topicWarning(kind, code, message, { topic, subscription });
  }
}
