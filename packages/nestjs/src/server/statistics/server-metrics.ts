import type { Metric, MetricLabels, MetricSample } from "@pulsewire/client";
import type { MessageStatistics } from "@pulsewire/client/internal";
import { DURATION_BOUNDS, type HandlerStatistics } from "./handler-statistics.ts";

export interface ConsumerStatistics {
  readonly messages: MessageStatistics;
  readonly handlers: readonly HandlerStatistics[];
}

/** Builds the Prometheus metrics. Releases may add metrics but must never rename one. */
export function toMetrics(statistics: readonly ConsumerStatistics[]): readonly Metric[] {
  const messageSamples = (value: (messages: MessageStatistics) => number): MetricSample[] =>
    statistics.map(({ messages }) => ({
      labels: { topic: messages.topic, subscription: messages.subscription },
      value: value(messages),
    }));
  const handlers = statistics.flatMap((consumer) => consumer.handlers);
  const handlerSamples = (value: (handler: HandlerStatistics) => number): MetricSample[] =>
    handlers.map((handler) => ({ labels: { ...handler.identity }, value: value(handler) }));
  const metric = (type: Metric["type"], name: string, help: string, samples: readonly MetricSample[]): Metric => ({
    name: `pulsar_nestjs_${name}`,
    help,
    type,
    samples,
  });
  return [
    metric(
      "counter",
      "messages_handled_total",
      "Messages acknowledged.",
      messageSamples(({ counts }) => counts.handled),
    ),
    metric(
      "counter",
      "messages_retried_total",
      "Messages scheduled for redelivery after a failure.",
      messageSamples(({ counts }) => counts.retried),
    ),
    metric(
      "counter",
      "messages_dead_lettered_total",
      "Messages sent to a dead letter topic.",
      messageSamples(({ counts }) => counts.deadLettered),
    ),
    metric(
      "counter",
      "requests_expired_total",
      "Requests skipped because their deadline had passed.",
      messageSamples(({ expired }) => expired),
    ),
    metric(
      "gauge",
      "messages_held",
      "Messages received but not yet settled.",
      messageSamples(({ held }) => held),
    ),
    metric(
      "counter",
      "handler_failures_total",
      "Failed handler calls.",
      handlerSamples(({ failed }) => failed),
    ),
    metric(
      "gauge",
      "handler_calls_active",
      "Handler calls in progress.",
      handlerSamples(({ active }) => active),
    ),
    metric("histogram", "handler_duration_seconds", "Duration of handler calls.", handlers.flatMap(toBuckets)),
  ];
}

function toBuckets({ identity, durations, durationSeconds }: HandlerStatistics): MetricSample[] {
  const labels: MetricLabels = { ...identity };
  let count = 0;
  const buckets = durations.map((calls, index): MetricSample => {
    count += calls;
    return { suffix: "_bucket", labels: { ...labels, le: String(DURATION_BOUNDS[index] ?? "+Inf") }, value: count };
  });
  return [...buckets, { suffix: "_sum", labels, value: durationSeconds }, { suffix: "_count", labels, value: count }];
}
