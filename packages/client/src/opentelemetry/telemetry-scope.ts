import { type MeterProvider, metrics, type Tracer, type TracerProvider, trace } from "@opentelemetry/api";
import { PACKAGE_VERSION } from "../util/client-version.ts";
import { MessagingMetrics } from "./messaging-metrics.ts";

/** The instrumentation scope name. */
export const SCOPE_NAME = "@pulsewire/client";

/** Supplies the tracer and metrics from the configured providers, falling back to the global ones. */
export class TelemetryScope {
  isEnabled = false;
  #tracerProvider: TracerProvider | undefined;
  #meterProvider: MeterProvider | undefined;
  #tracer: Tracer | undefined;
  readonly #metrics: WeakMap<MeterProvider, MessagingMetrics> = new WeakMap();

  setTracerProvider(provider: TracerProvider): void {
    this.#tracerProvider = provider;
    this.#tracer = undefined;
  }

  setMeterProvider(provider: MeterProvider): void {
    this.#meterProvider = provider;
    this.createMetrics();
  }

  /** Resolved lazily because the global providers may be registered after the instrumentation is created. */
  get tracer(): Tracer {
    this.#tracer ??= (this.#tracerProvider ?? trace.getTracerProvider()).getTracer(SCOPE_NAME, PACKAGE_VERSION);
    return this.#tracer;
  }

  get metrics(): MessagingMetrics {
    return this.#metrics.get(this.#currentProvider) ?? this.createMetrics();
  }

  /** Creates the instruments unless they exist. Those of idle workers are needed before any message. */
  createMetrics(): MessagingMetrics {
    const provider = this.#currentProvider;
    const isRecording = (): boolean => this.isEnabled && provider === this.#currentProvider;
    const created =
      this.#metrics.get(provider) ?? new MessagingMetrics(provider.getMeter(SCOPE_NAME, PACKAGE_VERSION), isRecording);
    this.#metrics.set(provider, created);
    return created;
  }

  get #currentProvider(): MeterProvider {
    return this.#meterProvider ?? metrics.getMeterProvider();
  }
}
