// @module-tag long-on-pulsar
import { MeterProvider, MetricReader } from "@opentelemetry/sdk-metrics";
import { DeadLetterError, PrometheusMetrics, Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { recordSpans } from "../../src/suite/recorded-spans.ts";

const TENANTS = ["tenant-a", "tenant-b", "tenant-c"];

class ManualReader extends MetricReader {
  protected async onForceFlush(): Promise<void> {}
  protected async onShutdown(): Promise<void> {}
}

onEachBroker("telemetry of a family", (behaviour) => {
  behaviour("has no series or span name for each tenant, and keeps an erased tenant's counts", async (context) => {
    const { instrumentation, takeSpans } = recordSpans(context);
    const reader = new ManualReader();
    instrumentation.setMeterProvider(new MeterProvider({ readers: [reader] }));
    const topicPer = { of: (tenant: string) => tenant, subscription: "s" };
    const jobs = defineTopic({ name: context.topic, schema: Schema.string, topicPer });
    const members = `${jobs.name}={id}=`;
    const client = context.connect();
    const prometheus = new PrometheusMetrics(client);
    const worker = await client.createWorker({ topic: jobs, handler: () => Promise.reject(new DeadLetterError("no")) });
    worker.on("failed", () => {});
    worker.on("deadLetter", () => {});
    const producer = await client.createProducer({ topic: jobs });
    const own = await client.createProducer({ topic: jobs.for("tenant-a") });
    for (const value of TENANTS) await producer.send({ value });
    await own.send({ value: "tenant-a" });
    const expectTotals = (): void => {
      const text = prometheus.text();
      expect(text).toContain(`pulsar_client_producer_messages_sent_total{topic="${jobs.name}"} 3`);
      expect(text).toContain(`pulsar_client_producer_messages_sent_total{topic="${members}"} 1`);
      expect(text).toContain(`pulsar_client_consumer_acks_total{topic="${members}",subscription="s"} 4`);
      expect(text).not.toContain("tenant-");
    };
    await eventually(async () => expectTotals());

    const spans = takeSpans();
    expect(spans.map(({ name }) => name).join()).not.toContain("tenant-");
    expect(spans.map(({ name }) => name)).toContain(`send ${members}-s-DLQ`);
    const { attributes } = spans.find(({ name }) => name === `process ${members}`) ?? {};
    expect(attributes?.["messaging.destination.name"]).toContain("=tenant-");
    expect(attributes).not.toHaveProperty(["messaging.destination.temporary"]);
    expect(JSON.stringify((await reader.collect()).resourceMetrics.scopeMetrics)).not.toContain("tenant-");

    await context.admin.topics.erase(jobs.for("tenant-a"));
    expectTotals();
    await Promise.all([worker.close(), producer.close(), own.close()]);
    expectTotals();
  });
});
