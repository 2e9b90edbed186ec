import { type Context, context, type Link, ROOT_CONTEXT, type Span, SpanKind, trace } from "@opentelemetry/api";
import { isPromise } from "@pulsewire/protocol/internal";
import type { Message } from "../message.ts";
import type { HandlerDiagnostics, ListenerDiagnostics } from "../monitoring/channels.ts";
import { attributesOf } from "./attribute-cache.ts";
import { creationSpanOf, linksTo, validSpanOf, withContextOf } from "./creation-context.ts";
import { type Actor, messageAttributes } from "./messaging-attributes.ts";
import type { Failure } from "./messaging-metrics.ts";
import { recordFailure } from "./record-failure.ts";
import type { TelemetryScope } from "./telemetry-scope.ts";

interface OpenProcess {
  readonly span: Span;
  failure?: Failure;
}

/** Runs message processing in an active span that continues the sender's trace. */
export class ProcessTelemetry {
  readonly #scope: TelemetryScope;
  readonly #open: WeakMap<Message<unknown>, OpenProcess> = new WeakMap();

  constructor(scope: TelemetryScope) {
    this.#scope = scope;
  }

  /** Wraps a listener call in a span. */
  readonly onListener = (published: unknown): void => {
    const listener = published as ListenerDiagnostics;
    const { topic, subscription, consumerName: clientId, serviceUrl, message, call } = listener;
    const actor = { topic, subscription, clientId, serviceUrl };
    this.#scope.metrics.consumed(attributesOf("process", actor), 1);
    // The active context is the one the consumer was created in, which is unrelated to this message.
    listener.call = () => this.run(actor, message, ROOT_CONTEXT, call);
  };

  /** Adds a handler's batch and error to the spans. Workers and frameworks hide both from the listener. */
  readonly onHandlerEnd = (published: unknown): void => {
    const call = published as HandlerDiagnostics;
    const { messages = [] } = call;
    if (messages.length <= 1 && !("error" in call)) return;
    const processes = messages.flatMap((message) => this.#open.get(message) ?? []);
    // A batch runs in the span of its first message.
    processes[0]?.span.addLinks?.(linksTo(messages.slice(1)));
    if (!("error" in call)) return;
    for (const open of processes) {
      open.failure = { error: call.error };
      recordFailure(open.span, call.error);
    }
    const active = processes.length === 0 ? trace.getActiveSpan() : undefined;
    if (active !== undefined) recordFailure(active, call.error);
  };

  /** @param base the parent context if the message carries none */
  run<R>(actor: Actor, message: Message<unknown>, base: Context, action: () => R): R {
    const parent = withContextOf(message, base);
    // Any other base may have a span of its own, which the parent then inherits.
    const creation = base === ROOT_CONTEXT ? validSpanOf(parent) : creationSpanOf(message.properties);
    const active = validSpanOf(base);
    const ofMessage = messageAttributes(message);
    const links: Link[] = creation === undefined ? [] : [{ context: creation, attributes: ofMessage }];
    if (active !== undefined && active.spanId !== trace.getSpanContext(parent)?.spanId) links.push({ context: active });
    const operation = attributesOf("process", actor);
    const attributes = Object.assign(operation.ofSpan(actor.clientId), ofMessage);
    const span = this.#scope.tracer.startSpan(
      operation.spanName,
      { kind: SpanKind.CONSUMER, links, attributes },
      parent,
    );
    const startedAtMs = performance.now();
    const open: OpenProcess = { span };
    // A handler's own call of `process()` must not replace the listener's span.
    if (base === ROOT_CONTEXT) this.#open.set(message, open);
    const end = (failure?: { readonly error: unknown }): void => {
      if (failure !== undefined) recordFailure(span, failure.error);
      span.end();
      this.#scope.metrics.processed(operation, performance.now() - startedAtMs, failure ?? open.failure);
    };
    try {
      const result = context.with(trace.setSpan(parent, span), action);
      if (isPromise(result)) {
        result.then(
          () => end(),
          (error: unknown) => end({ error }),
        );
      } else end();
      return result;
    } catch (error) {
      end({ error });
      throw error;
    }
  }
}
