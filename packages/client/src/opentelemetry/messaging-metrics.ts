import type { Attributes, Histogram, Meter } from "@opentelemetry/api";
import { BatchedCounter } from "./batched-counter.ts";
import { errorType } from "./error-type.ts";
import { HandlerMetrics } from "./handler-metrics.ts";
import type { OperationAttributes } from "./messaging-attributes.ts";

/** In seconds, as the semantic conventions recommend. */
const BOUNDARIES = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10];

/** Undefined on success. */
export type Failure = { readonly error?: unknown } | undefined;

/** The client metrics from the semantic conventions, plus Pulsewire's own handler metrics. */
export class MessagingMetrics {
  readonly handlers: HandlerMetrics;
  readonly #sent: BatchedCounter;
  readonly #consumed: BatchedCounter;
  readonly #operationDuration: Histogram;
  readonly #processDuration: Histogram;

  constructor(meter: Meter, isRecording: () => boolean) {
    const duration = { unit: "s", advice: { explicitBucketBoundaries: BOUNDARIES } };
    // An aborted send counts as sent if its message stays in the queue.
    this.#sent = new BatchedCounter(
      meter.createCounter("messaging.client.sent.messages", {
        description: "Number of messages producer attempted to send to the broker.",
        unit: "{message}",
      }),
    );
    this.#consumed = new BatchedCounter(
      meter.createCounter("messaging.client.consumed.messages", {
        description: "Number of messages that were delivered to the application.",
        unit: "{message}",
      }),
    );
    this.#operationDuration = meter.createHistogram("messaging.client.operation.duration", {
      description: "Duration of messaging operation initiated by a producer or consumer client.",
      ...duration,
    });
    this.#processDuration = meter.createHistogram("messaging.process.duration", {
      description: "Duration of processing operation.",
      ...duration,
    });
    this.handlers = new HandlerMetrics(meter, duration, isRecording, () => {
      this.#sent.flush();
      this.#consumed.flush();
    });
  }

  /** Records a `send()` that has settled. The conventions forbid counting a message that never left the client. */
  sent(operation: OperationAttributes, durationMs: number, failure: Failure, wasSent: boolean): void {
    const attributes = withError(operation, failure);
    if (wasSent) this.#sent.add(1, failure === undefined ? operation.ofMetrics : { ...attributes });
    this.#operationDuration.record(durationMs / 1000, attributes);
  }

  /** Counts messages delivered to the application. */
  consumed(operation: OperationAttributes, count: number): void {
    this.#consumed.add(count, operation.ofMetrics);
  }

  received(operation: OperationAttributes, durationMs: number, failure: Failure): void {
    this.#operationDuration.record(durationMs / 1000, withError(operation, failure));
  }

  processed(operation: OperationAttributes, durationMs: number, failure: Failure): void {
    this.#processDuration.record(durationMs / 1000, withError(operation, failure));
  }
}

function withError(operation: OperationAttributes, failure: Failure): Attributes {
  const attributes = operation.ofMetrics;
  return failure === undefined ? { ...attributes } : { ...attributes, "error.type": errorType(failure.error) };
}
