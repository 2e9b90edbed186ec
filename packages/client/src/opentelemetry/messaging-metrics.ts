import type { Attributes, Counter, Histogram, Meter, UpDownCounter } from "@opentelemetry/api";
import { type Actor, errorType, type Operation, operationAttributes } from "./messaging-attributes.ts";

/** In seconds, as the semantic conventions recommend. */
const BOUNDARIES = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10];

/** Undefined on success. */
export type Failure = { readonly error?: unknown } | undefined;

/** The client metrics from the semantic conventions, plus Pulsewire's own handler metrics. */
export class MessagingMetrics {
  readonly #sent: Counter;
  readonly #consumed: Counter;
  readonly #operationDuration: Histogram;
  readonly #processDuration: Histogram;
  readonly #handlerDuration: Histogram;
  readonly #activeHandlers: UpDownCounter;
  readonly #settled: Counter;

  constructor(meter: Meter) {
    const duration = { unit: "s", advice: { explicitBucketBoundaries: BOUNDARIES } };
    this.#sent = meter.createCounter("messaging.client.sent.messages", {
      description: "Number of messages producer attempted to send to the broker.",
      unit: "{message}",
    });
    this.#consumed = meter.createCounter("messaging.client.consumed.messages", {
      description: "Number of messages that were delivered to the application.",
      unit: "{message}",
    });
    this.#operationDuration = meter.createHistogram("messaging.client.operation.duration", {
      description: "Duration of messaging operation initiated by a producer or consumer client.",
      ...duration,
    });
    this.#processDuration = meter.createHistogram("messaging.process.duration", {
      description: "Duration of processing operation.",
      ...duration,
    });
    this.#handlerDuration = meter.createHistogram("pulsewire.handler.duration", {
      description: "Duration of message handler calls.",
      ...duration,
    });
    this.#activeHandlers = meter.createUpDownCounter("pulsewire.handler.active", {
      description: "Number of handler calls in progress.",
      unit: "{call}",
    });
    this.#settled = meter.createCounter("pulsewire.handler.messages", {
      description: "Number of messages that were handled, retried or dead-lettered.",
      unit: "{message}",
    });
  }

  /** Counts a `send()` that has settled. */
  sent(actor: Actor, durationMs: number, failure: Failure): void {
    const attributes = withError("send", actor, failure);
    this.#sent.add(1, attributes);
    this.#operationDuration.record(durationMs / 1000, attributes);
  }

  /** Counts messages delivered to the application. */
  consumed(operation: Operation, actor: Actor, count: number): void {
    this.#consumed.add(count, operationAttributes(operation, actor));
  }

  received(actor: Actor, durationMs: number, failure: Failure): void {
    this.#operationDuration.record(durationMs / 1000, withError("receive", actor, failure));
  }

  processed(actor: Actor, durationMs: number, failure: Failure): void {
    this.#processDuration.record(durationMs / 1000, withError("process", actor, failure));
  }

  handlerStarted(attributes: Attributes): void {
    this.#activeHandlers.add(1, attributes);
  }

  handlerEnded(attributes: Attributes, durationMs: number, failure: Failure): void {
    this.#activeHandlers.add(-1, attributes);
    const type = failure === undefined ? {} : { "error.type": errorType(failure.error) };
    this.#handlerDuration.record(durationMs / 1000, { ...attributes, ...type });
  }

  settled(actor: Actor, outcome: string): void {
    this.#settled.add(1, { ...operationAttributes("process", actor), "pulsewire.outcome": outcome });
  }
}

function withError(operation: Operation, actor: Actor, failure: Failure): Attributes {
  const attributes = operationAttributes(operation, actor);
  return failure === undefined ? attributes : { ...attributes, "error.type": errorType(failure.error) };
}
