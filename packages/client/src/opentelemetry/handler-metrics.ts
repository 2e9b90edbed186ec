import type { Attributes, Counter, Histogram, Meter, MetricOptions, ObservableResult } from "@opentelemetry/api";
import {
  BREAKER_STATES,
  type MessageStatistics,
  subscribedStatistics,
} from "../handling/reports/message-statistics.ts";
import type { HandlerDiagnostics } from "../monitoring/channels.ts";
import { attributesOf } from "./attribute-cache.ts";
import { BatchedCounter } from "./batched-counter.ts";
import { errorType } from "./error-type.ts";
import type { Actor } from "./messaging-attributes.ts";

/** Pulsewire's own metrics for workers and NestJS handlers. */
export class HandlerMetrics {
  readonly #duration: Histogram;
  readonly #active: BatchedCounter;
  readonly #failures: Counter;
  readonly #settled: Counter;
  /** Keeps the series of closed workers, because an SDK may repeat the last value of one that is no longer observed. */
  readonly #breakers: Map<string, { readonly attributes: Attributes; count: number }> = new Map();

  /** @param onCollect called when the SDK starts a collection */
  constructor(meter: Meter, duration: MetricOptions, isRecording: () => boolean, onCollect: () => void) {
    this.#duration = meter.createHistogram("pulsewire.handler.duration", {
      description: "Duration of message handler calls.",
      ...duration,
    });
    this.#active = new BatchedCounter(
      meter.createUpDownCounter("pulsewire.handler.active", {
        description: "Number of handler calls in progress.",
        unit: "{call}",
      }),
    );
    this.#failures = meter.createCounter("pulsewire.handler.failures", {
      description: "Number of handler calls that failed.",
      unit: "{call}",
    });
    this.#settled = meter.createCounter("pulsewire.handler.messages", {
      description: "Number of messages that were handled, retried or dead-lettered.",
      unit: "{message}",
    });
    const breakers = meter.createObservableGauge("pulsewire.circuit_breaker.state", {
      description: "Number of circuit breakers in each state.",
      unit: "{breaker}",
    });
    breakers.addCallback((result) => {
      const consumers = isRecording() ? [...subscribedStatistics().values()] : [];
      for (const consumer of consumers) this.#createSeries(consumer);
      this.#observeBreakers(consumers, result);
      // A collection may start before the next tick.
      this.#active.flush();
      onCollect();
    });
  }

  started(call: HandlerDiagnostics): void {
    this.#active.add(1, attributesOf("process", call).ofHandler(call.handler));
  }

  ended(call: HandlerDiagnostics, durationMs: number): void {
    const attributes = attributesOf("process", call).ofHandler(call.handler);
    const type = "error" in call ? { "error.type": errorType(call.error) } : undefined;
    this.#active.add(-1, attributes);
    if (type !== undefined) this.#failures.add(1, { ...attributes });
    this.#duration.record(durationMs / 1000, { ...attributes, ...type });
  }

  settled(actor: Actor, outcome: string, count: number): void {
    this.#settled.add(count, { ...attributesOf("process", actor).ofMetrics, "pulsewire.outcome": outcome });
  }

  /** A counter that starts at 1 shows no increase, so an alert would miss the first failure. */
  #createSeries(consumer: MessageStatistics): void {
    for (const outcome of Object.keys(consumer.counts)) this.settled(consumer, outcome, 0);
    for (const { name } of consumer.handlers) {
      const attributes = attributesOf("process", consumer).ofHandler(name);
      this.#active.add(0, attributes);
      this.#failures.add(0, { ...attributes });
    }
  }

  #observeBreakers(consumers: readonly MessageStatistics[], result: ObservableResult): void {
    for (const series of this.#breakers.values()) series.count = 0;
    for (const consumer of consumers.filter(({ breaker }) => breaker !== undefined)) {
      for (const state of BREAKER_STATES) {
        const attributes = { ...attributesOf("process", consumer).ofMetrics, "pulsewire.state": state };
        const key = JSON.stringify(attributes);
        const count = (this.#breakers.get(key)?.count ?? 0) + Number(state === consumer.breaker);
        this.#breakers.set(key, { attributes, count });
      }
    }
    for (const { attributes, count } of this.#breakers.values()) result.observe(count, attributes);
  }
}
