import { type Attributes, context, metrics, propagation, ROOT_CONTEXT, SpanKind, trace } from "@opentelemetry/api";
import type { Message, Producer } from "@pulsewire/client";

/** Telemetry that an application records itself. */
export interface ByHand {
  send(producer: Producer<Uint8Array>, value: Uint8Array): Promise<void>;
  process(message: Message<unknown>, work: () => void): void;
}

function basicAttributes(topic: string, operation: string): Attributes {
  return {
    "messaging.destination.name": topic,
    "messaging.operation.name": operation,
    "messaging.operation.type": operation,
    "messaging.system": "pulsar",
  };
}

function createSend(scope: string, ofMetrics: Attributes, ofSpan: Attributes): ByHand["send"] {
  const tracer = trace.getTracer(scope);
  const duration = metrics.getMeter(scope).createHistogram("send.duration");
  const sent = metrics.getMeter(scope).createCounter("sent");
  return async (producer, value) => {
    const startedMs = performance.now();
    const span = tracer.startSpan("send", { kind: SpanKind.PRODUCER, attributes: ofSpan });
    const properties = {};
    propagation.inject(trace.setSpan(context.active(), span), properties);
    const messageId = await producer.send({ value, properties });
    span.setAttribute("messaging.message.id", messageId.toString()).end();
    duration.record((performance.now() - startedMs) / 1000, ofMetrics);
    sent.add(1, ofMetrics);
  };
}

/** Records a span, a histogram and a counter, with four attributes and the message's id. */
export function recordMinimum(topic: string): ByHand {
  const tracer = trace.getTracer("minimum");
  const duration = metrics.getMeter("minimum").createHistogram("process.duration");
  const consumed = metrics.getMeter("minimum").createCounter("consumed");
  const [ofSend, attributes] = [basicAttributes(topic, "send"), basicAttributes(topic, "process")];
  return {
    send: createSend("minimum", ofSend, ofSend),
    process(message, work) {
      const startedMs = performance.now();
      const parent = propagation.extract(ROOT_CONTEXT, message.properties);
      tracer.startActiveSpan("process", { attributes }, parent, (span) => {
        work();
        span.setAttribute("messaging.message.id", message.messageId.toString()).end();
      });
      duration.record((performance.now() - startedMs) / 1000, attributes);
      consumed.add(1, attributes);
    },
  };
}

/** Records the attributes, link and metrics that PulsarInstrumentation does for a message that succeeds. */
export function recordSameData(topic: string, server: URL): ByHand {
  const tracer = trace.getTracer("same-data");
  const meter = metrics.getMeter("same-data");
  const durations = ["process.duration", "handler.duration"].map((name) => meter.createHistogram(name));
  const [consumed, settled] = [meter.createCounter("consumed"), meter.createCounter("settled")];
  const active = meter.createUpDownCounter("active");
  const fullName = `persistent://public/default/${topic}`;
  const ofServer = { "server.address": server.hostname, "server.port": Number(server.port) };
  const ofClient = { "messaging.client.id": "bench" };
  const ofSend = { ...basicAttributes(fullName, "send"), ...ofServer };
  const ofProcess = {
    ...basicAttributes(fullName, "process"),
    "messaging.destination.subscription.name": "bench",
    ...ofServer,
  };
  const ofSettled = { ...ofProcess, "pulsewire.outcome": "handled" };
  const attributes = { ...ofProcess, ...ofClient };
  return {
    send: createSend("same-data", ofSend, { ...ofSend, ...ofClient }),
    process(message, work) {
      const startedMs = performance.now();
      const parent = propagation.extract(ROOT_CONTEXT, message.properties);
      const creation = trace.getSpanContext(parent);
      const ofMessage = {
        "messaging.message.id": message.messageId.toString(),
        "messaging.message.body.size": message.data.length,
      };
      const links = creation === undefined ? [] : [{ context: creation, attributes: ofMessage }];
      consumed.add(1, ofProcess);
      active.add(1, ofProcess);
      tracer.startActiveSpan("process", { kind: SpanKind.CONSUMER, attributes, links }, parent, (span) => {
        work();
        span.setAttributes(ofMessage).end();
      });
      active.add(-1, ofProcess);
      for (const duration of durations) duration.record((performance.now() - startedMs) / 1000, ofProcess);
      settled.add(1, ofSettled);
    },
  };
}
