// @module-tag long-on-pulsar
import { HttpProblem } from "@pulsewire/express";
import { type Producer, Schema } from "@pulsewire/websocket";
import { EventSource } from "eventsource";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { serve } from "../../src/express/serve.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, sendAll } from "../../src/suite/receiving.ts";
import { connectWebSocket, take, values } from "../../src/suite/web-socket.ts";

const schema = Schema.string;
const WAIT = { timeout: 30_000, interval: 10 };

/** An `authorize` that counts its calls and can run an action while the client is between two connections. */
class Access {
  isAllowed = true;
  calls = 0;
  #action: (() => Promise<void>) | undefined;

  readonly authorize = async (): Promise<boolean> => {
    this.calls += 1;
    const action = this.#action;
    this.#action = undefined;
    await action?.();
    return this.isAllowed;
  };

  duringReconnect(action: () => Promise<unknown>): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#action = () => action().then(() => resolve(), reject);
    });
  }
}

async function connectToGateway(context: BehaviourContext<BrokerUnderTest>, maxSessionAgeMs = 300) {
  const access = new Access();
  const serviceUrl = await serve(context, (_app, pulsar, server) => {
    pulsar.websocket({ allowTopics: "any", maxSessionAgeMs, authorize: access.authorize }).attach(server);
  });
  return { access, client: connectWebSocket(context, { serviceUrl }) };
}

function nextReconnect(session: Producer<string>): Promise<unknown> {
  return new Promise((resolve) => session.on("stateChange", ({ error }) => resolve(error?.closeCode)));
}

onEachBroker("an event stream with a maximum age", (behaviour) => {
  for (const kind of ["its own", "a shared"]) {
    behaviour(`resumes on ${kind} reader, also before its first event, until access is revoked`, async (context) => {
      const { admin, connect, topic } = context;
      await admin.topics.createPartitionedTopic(topic, 3);
      const producer = await connect().createProducer({ topic, batchingEnabled: false });
      await sendAll(producer, ["old"]);
      const access = new Access();
      const options = { topic, maxAgeMs: 200, authorize: access.authorize };
      const url = await serve(context, (app, pulsar) => {
        app.get(
          "/",
          kind === "its own" ? pulsar.sse(options) : pulsar.sse.shared({ ...options, maxHistoryMessages: 5 }),
        );
      });
      const source = new EventSource(url);
      context.onEnd(async () => source.close());
      const seen: string[] = [];
      let status: number | undefined;
      source.addEventListener("message", ({ data }) => seen.push(data));
      source.addEventListener("error", ({ code }) => (status = code));
      await expect.poll(() => access.calls, WAIT).toBeGreaterThan(0);
      await access.duringReconnect(() => sendAll(producer, numbered(20)));
      await access.duringReconnect(() => sendAll(producer, numbered(3, 20)));
      await expect.poll(() => seen.toSorted(), WAIT).toEqual(numbered(23).toSorted());
      await access.duringReconnect(async () => {
        access.isAllowed = false;
        await sendAll(producer, ["secret"]);
      });
      await expect.poll(() => [source.readyState, status], WAIT).toEqual([EventSource.CLOSED, 403]);
      expect(seen).toHaveLength(23);
    });
  }

  behaviour("ends while its client is not reading, which then resumes without a gap", async (context) => {
    const { connect, topic } = context;
    const sent = numbered(60);
    await sendAll(await connect().createProducer({ topic }), sent);
    let ends = 0;
    const url = await serve(context, (app, pulsar) => {
      const map = ({ data }: { data: Buffer }): string => data.toString().padEnd(400_000);
      const route = pulsar.sse({ topic, from: "earliest", maxAgeMs: 300, map });
      app.get("/", (request, response, next) => {
        const end = response.end.bind(response);
        response.end = () => {
          ends += 1;
          return end();
        };
        return route(request, response, next);
      });
    });
    const seen: string[] = [];
    let lastEventId = "";
    for (let count = 1; seen.length < sent.length; count++) {
      const response = await fetch(`${url}/?lastEventId=${lastEventId}`);
      if (count === 1) await expect.poll(() => ends, WAIT).toBe(1);
      const text = await response.text();
      for (const [, value = ""] of text.matchAll(/^data: (\S+)/gmu)) seen.push(value);
      lastEventId = [...text.matchAll(/^id: (.*)/gmu)].at(-1)?.[1] ?? "";
      if (count === 1) expect(seen.length).toBeLessThan(sent.length);
    }
    expect(seen).toEqual(sent);
  });
});

onEachBroker("a WebSocket session with a maximum age", (behaviour) => {
  behaviour("stores each send once and in order", async (context) => {
    const { connect, topic } = context;
    const { access, client } = await connectToGateway(context);
    const reader = await connect().createReader({ topic, startMessageId: "earliest" });
    const producer = await client.createProducer({ topic, schema });
    const sends: Promise<string>[] = [];
    while (access.calls < 4) {
      sends.push(producer.send({ value: String(sends.length) }));
      // Keeps publishes in flight at all times.
      await sends.at(-20);
    }
    await Promise.all(sends);
    const stored: string[] = [];
    while (await reader.hasMessageAvailable()) stored.push((await reader.readNext()).data.toString());
    expect(stored).toEqual(sends.map((_, index) => String(index)));
  });

  behaviour("redelivers an unacknowledged message without counting towards its dead letter limit", async (context) => {
    const { connect, topic } = context;
    const { client } = await connectToGateway(context);
    const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "dead" };
    const settings = { topic, schema, subscription: "s", subscriptionType: "Shared", deadLetterPolicy } as const;
    const consumer = await client.subscribe(settings);
    await sendAll(await connect().createProducer({ topic }), ["held"]);
    const deliveries = await take(consumer, 4);
    expect(deliveries.map(({ value, redeliveryCount }) => [value, redeliveryCount])).toEqual(
      Array(4).fill(["held", 0]),
    );
  });

  behaviour(
    "delivers each message once to a consumer that acknowledges in time",
    async (context) => {
      const { connect, topic } = context;
      // The gateway waits for acknowledgements for a tenth of the age, which must outlast a pause on a busy machine.
      const { access, client } = await connectToGateway(context, 20_000);
      const consumer = await client.subscribe({ topic, schema, subscription: "s", receiverQueueSize: 2 });
      const producer = await connect().createProducer({ topic });
      let sent = 0;
      const seen: string[] = [];
      for (let after = 0; after < 20; after += access.calls - 1) {
        // Keeps a backlog, so that deliveries are in flight at all times.
        if (sent - seen.length < 100) {
          sendAll(producer, numbered(100, sent)).catch(() => {});
          sent += 100;
        }
        const message = await consumer.receive({ timeoutMs: 20_000 });
        seen.push(message.value);
        // The handler's work, during which a close would drop the acknowledgement.
        await new Promise((resolve) => setTimeout(resolve, 5));
        await consumer.acknowledge(message);
      }
      expect(seen).toEqual(numbered(seen.length));
      expect(consumer.statistics().totalAcksDropped).toBe(0);
    },
    60_000,
    ["long"],
  );

  behaviour("delivers each message once to a handler that is slower than the age", async (context) => {
    const { connect, topic } = context;
    // A late acknowledgement carries over to one session, which must last until a busy broker redelivers.
    const { access, client } = await connectToGateway(context, 3000);
    const consumer = await client.subscribe({ topic, schema, subscription: "s" });
    await sendAll(await connect().createProducer({ topic, batchingEnabled: false }), numbered(3));
    const receive = () => consumer.receive({ timeoutMs: 20_000 });
    const first = await receive();
    await access.duringReconnect(() => consumer.acknowledge(first));
    const second = await receive();
    await access.duringReconnect(() => Promise.resolve());
    await expect.poll(() => consumer.statistics().msgNumInReceiverQueue, WAIT).toBeGreaterThan(1);
    await consumer.acknowledge(second);
    expect(values([first, second, await receive()])).toEqual(numbered(3));
  });

  behaviour("resumes a reader inside batches and reads partitions that were added meanwhile", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    const send = async (partition: number, start: number): Promise<unknown> =>
      sendAll(await connect().createProducer({ topic: `${topic}-partition-${partition}` }), numbered(5, start));
    await send(0, 100);
    const { access, client } = await connectToGateway(context);
    const reader = await client.createReader({ topic, schema });
    await Promise.all([send(0, 0), send(1, 5)]);
    const first = await take(reader, 3);
    await access.duringReconnect(() => admin.topics.updatePartitionedTopic(topic, 3).then(() => send(2, 10)));
    expect(values([...first, ...(await take(reader, 12))]).toSorted()).toEqual(numbered(15).toSorted());
  });

  behaviour("fails with AUTHORIZATION if mapTopic denies the reconnect", async (context) => {
    let isAllowed = true;
    const mapTopic = (topic: string): string => {
      if (isAllowed) return topic;
      throw new HttpProblem(403, "FORBIDDEN", "The tenant is suspended.");
    };
    const serviceUrl = await serve(context, (_app, pulsar, server) => {
      pulsar.websocket({ allowTopics: "any", maxSessionAgeMs: 300, mapTopic }).attach(server);
    });
    const reader = await connectWebSocket(context, { serviceUrl }).createReader({ topic: context.topic });
    isAllowed = false;
    await expect(reader.readNext({ timeoutMs: 10_000 })).rejects.toMatchObject({ code: "AUTHORIZATION" });
  });

  for (const [layout, partitions, suffix, old] of [
    ["an empty topic", 0, "", 0],
    ["a topic that ends with a batch", 0, "", 5],
    ["a partitioned topic", 3, "", 2],
    ["a single partition", 2, "-partition-1", 5],
  ] as const) {
    behaviour(`resumes a reader at latest that has received nothing, on ${layout}`, async (context) => {
      const { admin, connect } = context;
      if (partitions > 0) await admin.topics.createPartitionedTopic(context.topic, partitions);
      const topic = context.topic + suffix;
      const batching = await connect().createProducer({ topic });
      await sendAll(batching, Array(old).fill("old"));
      const producer = await connect().createProducer({ topic, batchingEnabled: false });
      const { access, client } = await connectToGateway(context);
      const reader = await client.createReader({ topic, schema });
      await access.duringReconnect(() => sendAll(producer, numbered(6)));
      const first = await take(reader, 4);
      await access.duringReconnect(() => sendAll(producer, numbered(6, 6)));
      expect(values([...first, ...(await take(reader, 8))]).toSorted()).toEqual(numbered(12).toSorted());
    });
  }

  behaviour("fails with AUTHORIZATION after access is revoked", async (context) => {
    const { topic } = context;
    const { access, client } = await connectToGateway(context);
    const producer = await client.createProducer({ topic, schema });
    expect(await nextReconnect(producer)).toBe(4000);
    const consumer = await client.subscribe({ topic, schema, subscription: "s" });
    const reader = await client.createReader({ topic, schema });
    access.isAllowed = false;
    const denied = { code: "AUTHORIZATION", httpStatus: 403 };
    await expect(take(consumer, 1)).rejects.toMatchObject(denied);
    await expect(take(reader, 1)).rejects.toMatchObject(denied);
    await expect.poll(() => producer.state, WAIT).toBe("failed");
    await expect(producer.send({ value: "a" })).rejects.toMatchObject(denied);
  });
});

onEachBroker("HTTP pull", (behaviour) => {
  behaviour("authorizes each pull", async (context) => {
    const access = new Access();
    const url = await serve(context, (app, pulsar) => {
      app.use(pulsar.pull({ allow: [{ topic: context.topic, subscription: "s" }], authorize: access.authorize }));
    });
    expect((await fetch(`${url}/s`, { method: "POST" })).status).toBe(200);
    access.isAllowed = false;
    expect((await fetch(`${url}/s`, { method: "POST" })).status).toBe(403);
  });
});
