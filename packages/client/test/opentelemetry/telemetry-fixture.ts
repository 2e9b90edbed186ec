import { registerInstrumentations } from "@opentelemetry/instrumentation";
import {
  AggregationTemporality,
  InMemoryMetricExporter,
  MeterProvider,
  PeriodicExportingMetricReader,
} from "@opentelemetry/sdk-metrics";
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  type ReadableSpan,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-node";
import { PulsarInstrumentation } from "../../src/opentelemetry/index.ts";

/** A value of a metric, for one set of attributes. */
export interface MetricPoint {
  readonly attributes: Readonly<Record<string, unknown>>;
  readonly value: unknown;
}

/** The instrumentation with in-memory exporters. Use one per test file, because the SDK is global. */
export class TelemetryFixture {
  readonly instrumentation: PulsarInstrumentation = new PulsarInstrumentation();
  readonly #spans = new InMemorySpanExporter();
  readonly #metrics = new InMemoryMetricExporter(AggregationTemporality.DELTA);
  readonly #reader = new PeriodicExportingMetricReader({ exporter: this.#metrics, exportIntervalMillis: 2 ** 30 });

  constructor() {
    const tracerProvider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(this.#spans)] });
    tracerProvider.register();
    const meterProvider = new MeterProvider({ readers: [this.#reader] });
    registerInstrumentations({ instrumentations: [this.instrumentation], tracerProvider, meterProvider });
  }

  /** Spans that ended since the last call, by name. */
  takeSpans(): ReadonlyMap<string, ReadableSpan> {
    const spans = new Map(this.#spans.getFinishedSpans().map((span) => [span.name, span]));
    this.#spans.reset();
    return spans;
  }

  /** The points of each metric since the last call. */
  async takeMetrics(): Promise<ReadonlyMap<string, readonly MetricPoint[]>> {
    await this.#reader.forceFlush();
    const metrics = this.#metrics
      .getMetrics()
      .flatMap(({ scopeMetrics }) => scopeMetrics.flatMap((scope) => scope.metrics));
    this.#metrics.reset();
    return new Map(
      metrics.map(({ descriptor, dataPoints }) => [
        descriptor.name,
        dataPoints.map(({ attributes, value }) => ({ attributes, value })),
      ]),
    );
  }
}
