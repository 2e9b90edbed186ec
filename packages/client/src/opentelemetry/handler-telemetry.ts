import type { HandlerDiagnostics, SettledDiagnostics } from "../monitoring/channels.ts";
import type { TelemetryScope } from "./telemetry-scope.ts";

/** Records metrics for the handlers of workers and frameworks. */
export class HandlerTelemetry {
  readonly #scope: TelemetryScope;
  readonly #startedAtMs: WeakMap<HandlerDiagnostics, number> = new WeakMap();

  constructor(scope: TelemetryScope) {
    this.#scope = scope;
  }

  readonly onStart = (published: unknown): void => {
    const call = published as HandlerDiagnostics;
    this.#startedAtMs.set(call, performance.now());
    this.#scope.metrics.handlers.started(call);
  };

  readonly onEnd = (published: unknown): void => {
    const call = published as HandlerDiagnostics;
    const startedAtMs = this.#startedAtMs.get(call);
    if (startedAtMs !== undefined) this.#scope.metrics.handlers.ended(call, performance.now() - startedAtMs);
  };

  readonly onSettled = (published: unknown): void => {
    const settled = published as SettledDiagnostics;
    this.#scope.metrics.handlers.settled(settled, settled.outcome, 1);
  };
}
