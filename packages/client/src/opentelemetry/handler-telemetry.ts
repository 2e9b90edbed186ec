import { type Attributes, trace } from "@opentelemetry/api";
import type { HandlerDiagnostics, SettledDiagnostics } from "../monitoring/channels.ts";
import { operationAttributes } from "./messaging-attributes.ts";
import { recordFailure } from "./record-failure.ts";
import type { TelemetryScope } from "./telemetry-scope.ts";

/**
 * Records metrics for framework handlers. Also records failures on the active message span, because the framework
 * catches them before the client sees them.
 */
export class HandlerTelemetry {
  readonly #scope: TelemetryScope;
  readonly #startedAtMs: WeakMap<HandlerDiagnostics, number> = new WeakMap();

  constructor(scope: TelemetryScope) {
    this.#scope = scope;
  }

  readonly onStart = (published: unknown): void => {
    const call = published as HandlerDiagnostics;
    this.#startedAtMs.set(call, performance.now());
    this.#scope.metrics.handlerStarted(attributesOf(call));
  };

  readonly onEnd = (published: unknown): void => {
    const call = published as HandlerDiagnostics;
    const startedAtMs = this.#startedAtMs.get(call);
    if (startedAtMs === undefined) return;
    const failure = "error" in call ? call : undefined;
    this.#scope.metrics.handlerEnded(attributesOf(call), performance.now() - startedAtMs, failure);
    const span = trace.getActiveSpan();
    if (failure !== undefined && span !== undefined) recordFailure(span, failure.error);
  };

  readonly onSettled = (published: unknown): void => {
    const { topic, subscription, outcome } = published as SettledDiagnostics;
    this.#scope.metrics.settled({ topic, subscription }, outcome);
  };
}

function attributesOf({ topic, subscription, handler }: HandlerDiagnostics): Attributes {
  const attributes = operationAttributes("process", { topic, subscription });
  return handler === undefined ? attributes : { ...attributes, "pulsewire.handler": handler };
}
