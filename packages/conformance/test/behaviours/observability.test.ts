import { trace } from "@opentelemetry/api";
import { PrometheusMetrics } from "@pulsewire/client";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, sendAll } from "../../src/suite/receiving.ts";
import { recordSpans } from "../../src/suite/recorded-spans.ts";

onEachBroker("observability", (behaviour) => {
  behaviour("propagates a trace from a send through a retry to the listener", async (context) => {
    const { connect, topic, admin } = context;
    const { takeSpans } = recordSpans(context);
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    const traces: (string | undefined)[] = [];
    await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      retryEnable: true,
      messageListener: async (message, consumer) => {
        traces.push(trace.getActiveSpan()?.spanContext().traceId);
        if (traces.length === 1) await consumer.reconsumeLater(message, 1);
        else await consumer.acknowledge(message);
      },
    });
    const producer = await client.createProducer({ topic });
    const traceId = await trace.getTracer("test").startActiveSpan("request", async (request) => {
      await producer.send({ value: Buffer.from("x"), key: "k" });
      request.end();
      return request.spanContext().traceId;
    });
    await eventually(async () => expect(traces).toEqual([traceId, traceId]));
    const all = [...takeSpans()];
    await eventually(async () => {
      all.push(...takeSpans());
      const names = all.map(({ name }) => name.replace(topic, "T"));
      expect(names.sort()).toEqual(["process T", "process T-s-RETRY", "request", "send T", "send T-s-RETRY"]);
    });
    const send = all.find(({ name }) => name === `send ${topic}`);
    expect(send?.attributes["messaging.destination.partition.id"]).toMatch(/^[01]$/u);
  });

  behaviour("names a worker's retry after the topic that it was published to", async (context) => {
    const { connect, topic } = context;
    const { takeSpans } = recordSpans(context);
    const client = connect();
    const worker = await client.createWorker({
      topic,
      subscription: "s",
      retry: { minDelayMs: 1 },
      handler: (_, { attempt }) => attempt > 1 || Promise.reject(new Error("not now")),
    });
    worker.on("failed", () => {});
    await (await client.createProducer({ topic })).send({ value: Buffer.from("x") });
    const names: string[] = [];
    await eventually(async () => {
      names.push(...takeSpans().map(({ name }) => name.replace(topic, "T")));
      expect(names.filter((name) => name.startsWith("process T"))).toEqual(["process T", "process T"]);
    });
  });

  behaviour("links a batch receive span to each message's send span", async (context) => {
    const { connect, topic } = context;
    const { takeSpans, instrumentation } = recordSpans(context);
    const client = connect();
    const batchReceivePolicy = { maxNumMessages: 10, timeoutMs: 20_000 };
    const consumer = await client.subscribe({ topic, subscription: "s", batchReceivePolicy });
    await sendAll(await client.createProducer({ topic }), numbered(10));
    const messages = await consumer.batchReceive();
    const spans = takeSpans();
    const sends = spans.filter(({ name }) => name === `send ${topic}`).map((span) => span.spanContext().spanId);
    const receive = spans.find(({ name }) => name === `receive ${topic}`);
    expect(receive?.attributes["messaging.batch.message_count"]).toBe(10);
    expect(receive?.links.map((link) => link.context.spanId)).toEqual(sends);
    for (const message of messages) instrumentation.process(message, () => {});
    expect(takeSpans().map((span) => span.parentSpanContext?.spanId)).toEqual(sends);
  });

  behaviour("keeps Prometheus counters after producers and consumers close", async ({ connect, topic }) => {
    const client = connect();
    const metrics = new PrometheusMetrics(client);
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic });
    await sendAll(producer, numbered(10));
    for (let count = 0; count < 10; count++) await consumer.acknowledge(await consumer.receive({ timeoutMs: 20_000 }));
    const expected = [
      `pulsar_client_producer_messages_sent_total{topic="${topic}"} 10\n`,
      `pulsar_client_consumer_messages_received_total{topic="${topic}",subscription="s"} 10\n`,
    ];
    for (const line of expected) expect(metrics.text()).toContain(line);
    await Promise.all([producer.close(), consumer.close()]);
    const after = metrics.text();
    for (const line of expected) expect(after).toContain(line);
    expect(after).toContain(`pulsar_client_consumer_acks_total{topic="${topic}",subscription="s"} 1`);
    expect(after).not.toContain("pulsar_client_producers{");
  });

  behaviour("detects an unresponsive broker in a health check", async (context) => {
    const { connect, topic, newTopic, admin } = context;
    const proxy = await context.startProxy();
    const client = connect({ serviceUrl: proxy.serviceUrl });
    expect(await client.checkHealth({ timeoutMs: 20_000 })).toMatchObject({ isHealthy: true, topics: [] });
    await client.createProducer({ topic });
    const report = await client.checkHealth({ timeoutMs: 20_000 });
    expect(report).toMatchObject({ isHealthy: true, topics: [{ topic }], attachments: [{ topic, state: "ready" }] });
    const missing = newTopic();
    await client.checkHealth({ topics: [missing], timeoutMs: 20_000 });
    expect(await client.checkHealth({ topics: [missing], allowMissingTopics: true, timeoutMs: 20_000 })).toMatchObject({
      isHealthy: true,
      topics: [{ topic: missing, broker: expect.any(String) }],
    });
    expect(await admin.topics.getList(context.namespace)).not.toContain(missing);
    for (const connection of proxy.connections) connection.stall("toClient");
    expect(await client.checkHealth({ timeoutMs: 500 })).toMatchObject({
      isHealthy: false,
      service: { isHealthy: false, error: { code: "TIMEOUT" } },
    });
    // Keeps close() from waiting on the stalled connections.
    proxy.cutAll();
  });
});
