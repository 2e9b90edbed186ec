import { DURATION_BOUNDS, type HandlerStatistics } from "../handling/reports/handler-statistics.ts";
import { BREAKER_STATES, type MessageStatistics } from "../handling/reports/message-statistics.ts";
import { subscriptionTemplateOf, topicTemplateOf } from "../monitoring/name-templates.ts";
import type { Metric, MetricLabels, MetricSample } from "./exposition.ts";

/** Builds the metrics of workers or NestJS handlers. Releases may add metrics but must never rename one. */
export function handlingMetrics(kind: "worker" | "nestjs", consumers: readonly MessageStatistics[]): Metric[] {
  const byConsumer = (read: (consumer: MessageStatistics) => number): MetricSample[] =>
    consumers.map((consumer) => ({ labels: labelsOf(consumer), value: read(consumer) }));
  const handlers = consumers.flatMap((consumer) =>
    consumer.handlers.map((handler) => ({ labels: { ...labelsOf(consumer), handler: handler.name }, handler })),
  );
  const byHandler = (field: "failed" | "active"): MetricSample[] =>
    handlers.map(({ labels, handler }) => ({ labels, value: handler[field] }));
  const metric = (type: Metric["type"], name: string, help: string, samples: readonly MetricSample[]): Metric => ({
    name: `pulsar_${kind}_${name}`,
    help,
    type,
    samples,
  });
  const handled = byConsumer(({ counts }) => counts.handled);
  const retried = byConsumer(({ counts }) => counts.retried);
  const deadLettered = byConsumer(({ counts }) => counts.deadLettered);
  const expired = byConsumer((consumer) => consumer.expired);
  const held = byConsumer((consumer) => consumer.held);
  const durations = handlers.flatMap(({ labels, handler }) => bucketsOf(handler, labels));
  return [
    metric("counter", "messages_handled_total", "Messages acknowledged.", handled),
    metric("counter", "messages_retried_total", "Attempts that ended in a retry.", retried),
    metric("counter", "messages_dead_lettered_total", "Messages sent to a dead letter topic.", deadLettered),
    ...(kind === "nestjs"
      ? [metric("counter", "requests_expired_total", "Requests skipped because their deadline had passed.", expired)]
      : []),
    metric("gauge", "messages_held", "Messages received but not yet settled.", held),
    metric("counter", "handler_failures_total", "Failed handler calls.", byHandler("failed")),
    metric("gauge", "handler_calls_active", "Handler calls in progress.", byHandler("active")),
    metric("histogram", "handler_duration_seconds", "Duration of handler calls.", durations),
    metric("gauge", "circuit_breaker_state", "Circuit breakers in each state.", consumers.flatMap(statesOf)),
  ];
}

function labelsOf({ topic, subscription }: MessageStatistics): MetricLabels {
  return { topic: topicTemplateOf(topic), subscription: subscriptionTemplateOf(subscription) };
}

function statesOf(consumer: MessageStatistics): MetricSample[] {
  const { breaker } = consumer;
  if (breaker === undefined) return [];
  return BREAKER_STATES.map((state) => ({
    labels: { ...labelsOf(consumer), state },
    value: Number(state === breaker),
  }));
}

function bucketsOf({ durations, durationSeconds }: HandlerStatistics, labels: MetricLabels): MetricSample[] {
  let count = 0;
  const buckets = durations.map((calls, index): MetricSample => {
    count += calls;
    return { suffix: "_bucket", labels: { ...labels, le: String(DURATION_BOUNDS[index] ?? "+Inf") }, value: count };
  });
  return [...buckets, { suffix: "_sum", labels, value: durationSeconds }, { suffix: "_count", labels, value: count }];
}
