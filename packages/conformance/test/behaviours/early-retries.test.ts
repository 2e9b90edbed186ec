// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { type Consumer, type Message, PulsarClient, Schema, type SubscriptionType } from "@pulsewire/client";
import { PulsarEvent } from "@pulsewire/nestjs";
import { systemClock } from "@pulsewire/protocol/internal";
import { describe, expect } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { collectLog, WAIT } from "./readiness-kit.ts";

type Context = BehaviourContext<BehaviourBroker>;

interface Scene {
  readonly context: Context;
  readonly client: PulsarClient;
  readonly topic: string;
  /** Records an attempt, and throws in the first. */
  readonly handler: () => void;
}

/** A worker waits out a delay of up to a second before it publishes the retry. */
const DELAY_MS = 1100;
const HOUR_MS = 3_600_000;
const schema = Schema.json<string>();
const own = { subscription: "s", schema } as const;
const retry = { mode: "retryTopic", minDelayMs: DELAY_MS } as const;
const TYPES = ["Exclusive", "Failover", "Shared", "Key_Shared"] as const;

function listener(subscriptionType: SubscriptionType, isPersistent = true) {
  return async ({ client, topic, handler }: Scene): Promise<void> => {
    const consumer: Consumer<string> = await client.subscribe({
      ...own,
      topic,
      subscriptionType,
      retryEnable: true,
      deadLetterPolicy: { maxRedeliverCount: 3, retryLetterTopic: `${isPersistent ? "" : "non-"}${topic}-later` },
      messageListener: async (message: Message<string>) => {
        try {
          handler();
        } catch {
          await consumer.reconsumeLater(message, DELAY_MS);
        }
      },
    });
  };
}

const PATHS: Readonly<Record<string, (scene: Scene) => Promise<unknown>>> = {
  ...Object.fromEntries(TYPES.map((type) => [`a consumer of type ${type}`, listener(type)])),
  "a consumer with a non-persistent retry topic": listener("Shared", false),
  "a worker": ({ client, topic, handler }) => client.createWorker({ ...own, topic, retry, handler }),
  "a Failover worker": ({ client, topic, handler }) =>
    client.createWorker({ ...own, topic, subscriptionType: "Failover", retry, handler }),
  "a NestJS handler": ({ context, client, topic, handler }) => {
    @Controller()
    class Handlers {
      @PulsarEvent(topic)
      handle(): void {
        handler();
      }
    }
    return startNestService(context, [Handlers], { client, retry });
  },
};

const CAUSES = {
  "a slow clock": { skewMs: -60_000, active: true },
  "delayed delivery turned off": { skewMs: 0, active: false },
  "delayed delivery turned off and a fast clock": { skewMs: 60_000, active: false },
};

onEachBroker("a retry waits until it is due", (behaviour) => {
  describe.concurrent.each(Object.entries(CAUSES))("with %s", (_, { skewMs, active }) => {
    for (const [title, start] of Object.entries(PATHS)) {
      behaviour(`in ${title}`, async (context) => {
        const { topic, broker } = context;
        await context.admin.namespaces.setDelayedDeliveryMessages(context.namespace, { active, tickTime: 1000 });
        const { logger, lines } = collectLog();
        const clock = { ...systemClock, now: () => Date.now() + skewMs };
        const client = new PulsarClient({ serviceUrl: broker.serviceUrl, logger }, { clock });
        context.onEnd(() => client.close());
        const times: number[] = [];
        const handler = (): void => {
          if (times.push(performance.now()) === 1) throw new Error("the bank is down");
        };
        await start({ context, client, topic, handler });
        await (await client.createProducer({ topic, schema })).send({ key: "a", value: "order" });
        // `expect.poll` loses track of its test when tests run concurrently.
        await eventually(async () => expect(times).toHaveLength(2));
        const [first = 0, second = 0] = times;
        // The delivery time is in whole milliseconds.
        expect(second - first).toBeGreaterThan(DELAY_MS - 5);
        expect(lines.filter((line) => line.includes("DELAY_IGNORED"))).toEqual([]);
      });
    }
  });
});

/** Returns an Exclusive consumer that has postponed "later" by an hour, and has then received its retry of "soon". */
async function postpone({ connect, topic }: Context, options: object = {}) {
  const client = connect();
  const subscribe = () => client.subscribe({ ...own, topic, retryEnable: true, ...options });
  const consumer = await subscribe();
  const producer = await client.createProducer({ topic, schema });
  await producer.sendMany([{ value: "later" }, { value: "soon" }]);
  await consumer.reconsumeLater(await consumer.receive(), HOUR_MS);
  await consumer.reconsumeLater(await consumer.receive(), 1);
  const soon = await consumer.receive();
  expect(soon.value).toBe("soon");
  return { consumer, producer, soon, subscribe };
}

async function backlogOf({ admin, topic }: Context): Promise<number> {
  const { subscriptions } = await admin.topics.getStats(`${topic}-s-RETRY`, { getPreciseBacklog: true });
  return Number(subscriptions["s"]?.msgBacklog);
}

onEachBroker("a retry that is not due", (behaviour) => {
  behaviour("does not block later retries, even if it would fill the receiver queue", async (context) => {
    await postpone(context, { receiverQueueSize: 1 });
  });

  behaviour("survives a cumulative acknowledgement of a later retry", async (context) => {
    const { consumer, producer, soon } = await postpone(context, { ackReceiptEnabled: true });
    await producer.send({ value: "last" });
    await consumer.reconsumeLater(await consumer.receive(), 1);
    const last = await consumer.receive();
    expect([soon.value, last.value]).toEqual(["soon", "last"]);
    await consumer.acknowledgeCumulative(last);
    expect(await backlogOf(context)).toBe(1);
  });

  behaviour("is not covered by the acknowledgement of a retry that was received before it", async (context) => {
    const client = context.connect();
    const { topic } = context;
    const consumer = await client.subscribe({ ...own, topic, retryEnable: true, ackReceiptEnabled: true });
    await (await client.createProducer({ topic, schema })).sendMany([{ value: "a" }, { value: "b" }]);
    await consumer.reconsumeLater(await consumer.receive(), 1000);
    await consumer.reconsumeLater(await consumer.receive(), 0);
    const [first, second] = [await consumer.receive(), await consumer.receive()];
    await consumer.acknowledgeCumulative(first);
    expect(await backlogOf(context)).toBe(1);
    await consumer.acknowledgeCumulative(second);
    expect(await backlogOf(context)).toBe(0);
  });

  behaviour("survives a cumulative acknowledgement that names a postponed retry", async (context) => {
    const { consumer, producer } = await postpone(context, { ackReceiptEnabled: true });
    await producer.send({ value: "last" });
    await consumer.reconsumeLater(await consumer.receive(), 1);
    const last = await consumer.receive();
    await consumer.reconsumeLater(last, HOUR_MS);
    await consumer.acknowledgeCumulative(last);
    // "soon" is acknowledged. "later" and the new copy of "last" remain.
    expect(await backlogOf(context)).toBe(2);
  });

  behaviour("survives a cumulative acknowledgement in a transaction", async (context) => {
    const { consumer, soon } = await postpone(context);
    const transaction = await context.connect().newTransaction();
    await consumer.acknowledgeCumulative(soon, { transaction });
    await transaction.commit();
    await expect.poll(() => backlogOf(context), WAIT).toBe(1);
  });

  behaviour("waits no longer than its delay if its publisher's clock is ahead", async (context) => {
    const { topic, broker } = context;
    const clock = { ...systemClock, now: () => Date.now() + HOUR_MS };
    const ahead = new PulsarClient({ serviceUrl: broker.serviceUrl }, { clock });
    context.onEnd(() => ahead.close());
    const consumer = await context.connect().subscribe({ ...own, topic, retryEnable: true });
    const producer = await ahead.createProducer({ topic: `${topic}-s-RETRY`, schema });
    // The Java client's copies look like this.
    await producer.send({ value: "order", properties: { RECONSUMETIMES: "1" }, deliverAfterMs: 100 });
    expect((await consumer.receive()).value).toBe("order");
  });

  behaviour("frees one permit, not another when it is received", async (context) => {
    const { topic, admin } = context;
    const client = context.connect();
    const options = { retryEnable: true, receiverQueueSize: 2, ackReceiptEnabled: true };
    const consumer = await client.subscribe({ ...own, topic, ...options });
    const producer = await client.createProducer({ topic, schema });
    for (let count = 0; count < 4; count++) {
      await producer.send({ value: "order" });
      await consumer.reconsumeLater(await consumer.receive(), 150);
      await consumer.acknowledge(await consumer.receive());
    }
    const { subscriptions } = await admin.topics.getStats(`${topic}-s-RETRY`);
    expect(subscriptions["s"]?.consumers[0]?.availablePermits).toBeLessThanOrEqual(2);
  });

  behaviour("moves to the next Failover consumer, and runs only there", async (context) => {
    const { topic, admin } = context;
    await admin.topics.createPartitionedTopic(`${topic}-s-RETRY`, 1);
    const options = { ...own, topic, subscriptionType: "Failover", retryEnable: true } as const;
    // While the first consumer's clock is stopped, its retry cannot become due before the takeover.
    let stoppedAtMs: number | undefined = systemClock.monotonicNow();
    const clock = { ...systemClock, monotonicNow: () => stoppedAtMs ?? systemClock.monotonicNow() };
    const client = new PulsarClient({ serviceUrl: context.broker.serviceUrl }, { clock });
    context.onEnd(() => client.close());
    const first = await client.subscribe({ ...options, priorityLevel: 1 });
    const changes: boolean[] = [];
    first.on("activeConsumerChange", ({ isActive }) => changes.push(isActive));
    await (await context.connect().createProducer({ topic, schema })).send({ value: "order" });
    await first.reconsumeLater(await first.receive(), 500);
    const second = await context.connect().subscribe(options);
    expect((await second.receive()).value).toBe("order");
    await expect.poll(() => changes, WAIT).toContain(false);
    stoppedAtMs = undefined;
    await expect(first.receive({ timeoutMs: 700 })).rejects.toMatchObject({ code: "TIMEOUT" });
  });

  const REDELIVERIES: Readonly<
    Record<string, (scene: Awaited<ReturnType<typeof postpone>>, context: Context) => unknown>
  > = {
    "a redelivery": ({ consumer }) => consumer.redeliverUnacknowledgedMessages(),
    "an ack timeout": () => {},
    "a reconnect": (_, { admin, topic }) => admin.topics.unload(`${topic}-s-RETRY`),
    "a seek": ({ consumer }) => consumer.seek((topic) => (topic.endsWith("RETRY") ? new Date(0) : undefined)),
  };
  for (const [title, redeliver] of Object.entries(REDELIVERIES)) {
    behaviour(`still waits after ${title}`, async (context) => {
      const scene = await postpone(context, title === "an ack timeout" ? { ackTimeoutMs: 1000 } : {});
      await redeliver(scene, context);
      // The broker sends "later" first.
      expect((await scene.consumer.receive()).value).toBe("soon");
    });
  }

  behaviour("is received again by a non-durable subscription that reconnects", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createSubscription(`${topic}-s-RETRY`, "retains", "earliest");
    await postpone(context, { subscriptionMode: "NonDurable" });
    await admin.topics.unload(`${topic}-s-RETRY`);
    const sent = async (): Promise<number> =>
      Number((await admin.topics.getStats(`${topic}-s-RETRY`)).subscriptions["s"]?.consumers[0]?.msgOutCounter);
    await expect.poll(sent, WAIT).toBe(2);
  });

  behaviour("stays in the backlog when its consumer closes", async (context) => {
    const { consumer, subscribe } = await postpone(context, { batchReceivePolicy: { timeoutMs: 10 } });
    expect(await consumer.batchReceive()).toEqual([]);
    await consumer.close();
    expect((await (await subscribe()).receive()).value).toBe("soon");
    expect(await backlogOf(context)).toBe(2);
  });

  behaviour("counts against the byte limit, but does not block the topic", async (context) => {
    const client = context.connect();
    const { topic, admin } = context;
    const limits = { receiverQueueSize: 2, receiverQueueSizeBytes: 64 * 1024 };
    const consumer = await client.subscribe({ ...own, topic, retryEnable: true, ...limits });
    const producer = await client.createProducer({ topic, schema });
    for (let count = 0; count < 40; count++) {
      await producer.send({ value: "order" });
      await consumer.reconsumeLater(await consumer.receive(), HOUR_MS);
    }
    const sent = async (): Promise<number> => Number((await admin.topics.getStats(`${topic}-s-RETRY`)).msgOutCounter);
    await expect.poll(sent, WAIT).toBeGreaterThan(8);
    expect(await sent()).toBeLessThan(12);
    // A redelivery frees the memory, so the broker must get permits again.
    const before = await sent();
    consumer.redeliverUnacknowledgedMessages();
    await expect.poll(sent, WAIT).toBeGreaterThan(before + 8);
  });
});
