import { context, type Span, SpanKind, trace } from "@opentelemetry/api";
import type { SendDiagnostics } from "../monitoring/channels.ts";
import { isCrashTopic } from "../topics/crash-topic-name.ts";
import { attributesOf } from "./attribute-cache.ts";
import { creationSpanOf, injectContext } from "./creation-context.ts";
import type { OperationAttributes } from "./messaging-attributes.ts";
import { recordFailure } from "./record-failure.ts";
import type { TelemetryScope } from "./telemetry-scope.ts";

interface OpenSend {
  readonly span: Span;
  readonly operation: OperationAttributes;
  readonly startedAtMs: number;
}

/**
 * Records a span for each `send()` and propagates its context in the message. A message that already has a context,
 * such as a forwarded one, keeps it, and the span links to it.
 */
export class SendTelemetry {
  readonly #scope: TelemetryScope;
  readonly #open: WeakMap<SendDiagnostics, OpenSend> = new WeakMap();

  constructor(scope: TelemetryScope) {
    this.#scope = scope;
  }

  readonly onStart = (published: unknown): void => {
    const send = published as SendDiagnostics;
    if (isCrashTopic(send.topic)) return;
    const operation = attributesOf("send", send);
    const creation = creationSpanOf(send.message.properties);
    const span = this.#scope.tracer.startSpan(operation.spanName, {
      kind: creation === undefined ? SpanKind.PRODUCER : SpanKind.CLIENT,
      attributes: operation.ofSpan(send.producerName),
      links: creation === undefined ? [] : [{ context: creation }],
    });
    this.#open.set(send, { span, operation, startedAtMs: performance.now() });
    if (creation === undefined) send.message = injectContext(send.message, trace.setSpan(context.active(), span));
  };

  readonly onEnd = (published: unknown): void => {
    const send = published as SendDiagnostics;
    const open = this.#open.get(send);
    if (open === undefined) return;
    // Minor collections keep a WeakMap's values, which would move every span to the old generation.
    this.#open.delete(send);
    const { span, operation, startedAtMs } = open;
    if (send.messageId === undefined) recordFailure(span, send.error);
    else span.setAttribute("messaging.message.id", send.messageId.toString());
    span.end();
    const failure = send.messageId === undefined ? send : undefined;
    const wasSent = failure === undefined || send.wasSent === true;
    this.#scope.metrics.sent(operation, performance.now() - startedAtMs, failure, wasSent);
  };
}
