import { type Context, context, SpanKind } from "@opentelemetry/api";
import { PulsarError } from "../errors.ts";
import type { Message } from "../message.ts";
import type { ReceiveDiagnostics } from "../monitoring/channels.ts";
import { isCrashTopic } from "../topics/crash-topic-name.ts";
import { attributesOf } from "./attribute-cache.ts";
import { linksTo } from "./creation-context.ts";
import { type Actor, commonTopic, messageAttributes, type OperationAttributes } from "./messaging-attributes.ts";
import { recordFailure } from "./record-failure.ts";
import type { TelemetryScope } from "./telemetry-scope.ts";

interface OpenReceive {
  readonly startedAt: number;
  readonly startedAtMs: number;
  readonly parent: Context;
}

/**
 * Records a span for each receive that returns messages, linked to their creation spans. Readers and table views get
 * metrics but no spans, because they replay the same messages.
 */
export class ReceiveTelemetry {
  readonly #scope: TelemetryScope;
  readonly #open: WeakMap<ReceiveDiagnostics, OpenReceive> = new WeakMap();
  readonly #receivers: WeakMap<Message<unknown>, Actor> = new WeakMap();

  constructor(scope: TelemetryScope) {
    this.#scope = scope;
  }

  /** Returns undefined if the message went to a listener or arrived before instrumentation started. */
  receiverOf(message: Message<unknown>): Actor | undefined {
    return this.#receivers.get(message);
  }

  readonly onStart = (published: unknown): void => {
    if (isCrashTopic((published as ReceiveDiagnostics).topic)) return;
    const open = { startedAt: Date.now(), startedAtMs: performance.now(), parent: context.active() };
    this.#open.set(published as ReceiveDiagnostics, open);
  };

  readonly onEnd = (published: unknown): void => {
    const receive = published as ReceiveDiagnostics;
    const { messages = [], error } = receive;
    const open = this.#open.get(receive);
    if (open === undefined || (messages.length === 0 && !isFailure(error))) return;
    const durationMs = performance.now() - open.startedAtMs;
    const { metrics } = this.#scope;
    let actor: Actor | undefined;
    for (const message of messages) {
      if (actor?.topic !== message.topic) actor = actorOf(receive, message.topic);
      this.#receivers.set(message, actor);
      metrics.consumed(attributesOf("receive", actor), 1);
    }
    const operation = attributesOf("receive", actorOf(receive, commonTopic(messages)));
    metrics.received(operation, durationMs, messages.length === 0 ? receive : undefined);
    if (receive.isDurable) this.#addSpan(receive, operation, open, durationMs);
  };

  #addSpan(
    receive: ReceiveDiagnostics,
    operation: OperationAttributes,
    { startedAt, parent }: OpenReceive,
    durationMs: number,
  ): void {
    const { messages = [] } = receive;
    const [first] = messages;
    const attributes = operation.ofSpan(receive.consumerName);
    if (receive.isBatch) attributes["messaging.batch.message_count"] = messages.length;
    else if (first !== undefined) Object.assign(attributes, messageAttributes(first));
    const options = { kind: SpanKind.CLIENT, startTime: startedAt, links: linksTo(messages), attributes };
    const span = this.#scope.tracer.startSpan(operation.spanName, options, parent);
    if (messages.length === 0) recordFailure(span, receive.error);
    span.end(startedAt + durationMs);
  }
}

/** Timeouts, aborts and closing the consumer do not count as failures. */
function isFailure(error: unknown): boolean {
  return PulsarError.isPulsarError(error) && error.code !== "TIMEOUT" && error.code !== "ALREADY_CLOSED";
}

function actorOf(
  { consumerName, subscription, isDurable, serviceUrl }: ReceiveDiagnostics,
  topic: string | undefined,
): Actor {
  return { topic, serviceUrl, clientId: consumerName, subscription: isDurable ? subscription : undefined };
}
