import { context, propagation, trace } from "@opentelemetry/api";
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  type ReadableSpan,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-node";
import { PulsarInstrumentation } from "@pulsewire/client/opentelemetry";
import type { BehaviourBroker, BehaviourContext } from "./behaviour-context.ts";

export interface RecordedSpans {
  readonly instrumentation: PulsarInstrumentation;
  /** Returns the spans that ended since the last call. */
  readonly takeSpans: () => readonly ReadableSpan[];
}

/** Traces every client in this process until the test ends. */
export function recordSpans(behaviour: Pick<BehaviourContext<BehaviourBroker>, "onEnd">): RecordedSpans {
  const exporter = new InMemorySpanExporter();
  const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
  provider.register();
  const instrumentation = new PulsarInstrumentation();
  behaviour.onEnd(async () => {
    instrumentation.disable();
    for (const api of [trace, context, propagation]) api.disable();
    await provider.shutdown();
  });
  return {
    instrumentation,
    takeSpans: () => {
      const spans = [...exporter.getFinishedSpans()];
      exporter.reset();
      return spans;
    },
  };
}
