import { expect, it, vi } from "vitest";
import { MessageStatistics, subscribedStatistics } from "../../src/handling/reports/message-statistics.ts";
import { PrometheusMetrics } from "../../src/prometheus/prometheus-metrics.ts";
import { start } from "../worker/worker-fixture.ts";

it("records a worker's handler time in seconds, and a timeout as a failure", async () => {
  const { worker, advance } = await start(["a"], { handler: () => new Promise(() => {}), handlerTimeoutMs: 250 });
  await advance(0);
  await advance(250);
  const event = { of: worker, topic: "t", name: "n", subscription: "s", statistics: worker.statistics() };
  const text = new PrometheusMetrics({ statistics: () => [event], on: () => () => {} }).text();
  for (const line of [/le="0.1"\} 0\n/u, /le="0.25"\} 1\n/u, /_sum\{.*\} 0.25\n/u, /failures_total\{.*\} 1\n/u]) {
    expect(text).toMatch(line);
  }
  const { size } = subscribedStatistics();
  await worker.close({ drain: false });
  expect(subscribedStatistics().size).toBe(size - 1);
});

it("builds no diagnostics without subscribers", () => {
  const messagesOf = vi.fn(() => []);
  expect(new MessageStatistics("t", "s").addHandler().start({}, messagesOf)).toBeUndefined();
  expect(messagesOf).not.toHaveBeenCalled();
});
