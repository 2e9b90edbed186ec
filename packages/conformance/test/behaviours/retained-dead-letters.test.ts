import { once } from "node:events";
import { Controller } from "@nestjs/common";
import { EventPattern } from "@nestjs/microservices";
import { consumerTopics, workerTopics } from "@pulsewire/admin";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { WebSocket } from "ws";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { connectClient } from "../../src/pulsar-client/connect-client.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";

type Context = BehaviourContext<BrokerUnderTest>;
type Name = string | false | undefined;

const subscription = "service";
const wait = { timeout: 20_000 };
const LONG: [undefined, string[]] = [undefined, ["long-on-pulsar"]];
const value = Buffer.from("{}");
const failing = { subscription, subscriptionType: "Shared", negativeAckRedeliveryDelayMs: 1 } as const;
const policy = (initialSubscriptionName: Name) => ({ maxRedeliverCount: 1, initialSubscriptionName });

function fail(): never {
  throw new Error("no such address");
}

async function gatewayUrl(context: Context): Promise<string> {
  const { url, close } = await serveGateway({ client: context.connect() });
  context.onEnd(close);
  return url.replace(/^http/u, "ws");
}

async function overWebSocket(context: Context, name: Name, options = {}, selection?: object): Promise<void> {
  const consumer = await connectWebSocket(context, options).subscribe({
    ...((selection ?? { topic: context.topic }) as { topic: string }),
    ...failing,
    deadLetterPolicy: policy(name),
  });
  void (async () => {
    for await (const message of consumer) consumer.negativeAcknowledge(message);
  })();
}

/** Each fails every message of the context's topic. */
const PATHS: Record<string, (context: Context, name: Name) => Promise<unknown>> = {
  "a consumer": ({ connect, topic }, name) =>
    connect().subscribe({ topic, ...failing, deadLetterPolicy: policy(name), messageListener: fail }),
  "a consumer with a retry topic": ({ connect, topic }, name) =>
    connect().subscribe({
      topic,
      ...failing,
      retryEnable: true,
      deadLetterPolicy: policy(name),
      messageListener: (message, own) => own.reconsumeLater(message, 0),
    }),
  "a worker": ({ connect, topic }, initialSubscriptionName) =>
    connect().createWorker({
      topic,
      subscription,
      retry: { maxAttempts: 1 },
      deadLetter: { initialSubscriptionName },
      handler: fail,
    }),
  "a NestJS handler": (context, initialSubscriptionName) => {
    @Controller()
    class Mails {
      @EventPattern<string>(context.topic)
      handle(): void {
        fail();
      }
    }
    return startNestService(context, [Mails], { retry: { maxAttempts: 1 }, deadLetter: { initialSubscriptionName } });
  },
  // The official client would keep this message, because it never dead-letters on an Exclusive subscription.
  "the drop-in": (context, name) =>
    connectClient(context).subscribe({
      topic: context.topic,
      subscription,
      nAckRedeliverTimeoutMs: 100,
      deadLetterPolicy: { ...policy(name), deadLetterTopic: `${context.topic}-${subscription}-DLQ` },
      listener: (message, own) => own.negativeAcknowledge(message),
    }),
  "a WebSocket consumer of the broker's service": (context, name) => overWebSocket(context, name),
  "a WebSocket consumer of a list": (context, name) =>
    overWebSocket(context, name, {}, { topics: [context.topic, context.newTopic()] }),
  "a WebSocket consumer of the gateway": async (context, name) =>
    overWebSocket(context, name, { serviceUrl: await gatewayUrl(context) }),
};

/** Publishes a message, and returns the backlogs of the dead letter topic once it is stored there. */
async function backlogsAfterFailure(context: Context): Promise<Record<string, number>> {
  const { topic, admin } = context;
  const stats = () => admin.topics.getStats(`${topic}-${subscription}-DLQ`);
  await (await context.connect().createProducer({ topic })).send({ value });
  await expect.poll(stats, wait).toMatchObject({ msgInCounter: 1 });
  await expect.poll(() => backlogOf(context, topic, subscription), wait).toBe(0);
  return Object.fromEntries(Object.entries((await stats()).subscriptions).map(([name, own]) => [name, own.msgBacklog]));
}

onEachBroker("a dead letter", (behaviour) => {
  for (const [path, start] of Object.entries(PATHS)) {
    behaviour(`of ${path} is retained under its subscription name`, async (context) => {
      await start(context, undefined);
      expect(await backlogsAfterFailure(context)).toEqual({ [subscription]: 1 });
    });

    for (const [title, name, backlogs] of [
      ["is retained under a given name", "audit", { audit: 1 }],
      ["gets no subscription with false", false, {}],
    ] as const) {
      behaviour(
        `of ${path} ${title}`,
        async (context) => {
          await start(context, name);
          expect(await backlogsAfterFailure(context)).toEqual(backlogs);
        },
        ...LONG,
      );
    }
  }

  behaviour(
    "stays in its backlog until its subscription exists, if the cluster creates none",
    async (context) => {
      const { admin, topic } = context;
      const deadLetters = `${topic}-${subscription}-DLQ`;
      await admin.topics.createNonPartitionedTopic(deadLetters);
      await admin.topicPolicies.setAutoSubscriptionCreation(deadLetters, { allowAutoSubscriptionCreation: false });
      await expect.poll(() => admin.topicPolicies.getAutoSubscriptionCreation(deadLetters), wait).toBeDefined();
      const logged: unknown[] = [];
      const log = (text: string, fields?: Readonly<Record<string, unknown>>): void =>
        void logged.push(text, fields?.["error"]);
      const client = context.connect({ logger: { ...silentLogger, warn: log, error: log } });
      await client.subscribe({
        topic,
        ...failing,
        negativeAckRedeliveryDelayMs: 100,
        deadLetterPolicy: policy(undefined),
        messageListener: fail,
      });
      await (await client.createProducer({ topic })).send({ value });
      await expect.poll(() => logged.join(), wait).toContain(`create the subscription "${subscription}"`);
      expect(await backlogOf(context, topic, subscription)).toBe(1);
      await admin.topics.createSubscription(deadLetters, subscription, "earliest");
      await expect.poll(() => backlogOf(context, topic, subscription), wait).toBe(0);
      expect(await backlogOf(context, deadLetters, subscription)).toBe(1);
    },
    ...LONG,
  );

  behaviour(
    "of another client of the gateway gets no subscription, as in Apache Pulsar's API",
    async (context) => {
      const query = `topics=${context.topic}&subscriptionType=Shared&maxRedeliverCount=1&negativeAckRedeliveryDelay=1`;
      const socket = new WebSocket(`${await gatewayUrl(context)}/ws/v3/consumer/${subscription}?${query}`);
      context.onEnd(async () => socket.close());
      socket.on("message", (text: Buffer) => {
        const { messageId } = JSON.parse(String(text)) as { messageId: string };
        socket.send(JSON.stringify({ type: "negativeAcknowledge", messageId }));
      });
      await once(socket, "open");
      expect(await backlogsAfterFailure(context)).toEqual({});
    },
    ...LONG,
  );

  behaviour("of a WebSocket consumer joins a subscription that is being drained", async (context) => {
    const drain = await context.connect().subscribe({ topic: `${context.topic}-${subscription}-DLQ`, subscription });
    await overWebSocket(context, undefined);
    expect(await backlogsAfterFailure(context)).toEqual({ [subscription]: 1 });
    expect((await drain.receive({ timeoutMs: wait.timeout })).data).toEqual(value);
  });

  behaviour(
    "of a WebSocket pattern is retained",
    async (context) => {
      const { topic, admin, namespace } = context;
      const producer = await context.connect().createProducer({ topic: `${topic}-1` });
      await overWebSocket(context, undefined, {}, { topicsPattern: `${topic}-\\d+` });
      await producer.send({ value });
      // Apache Pulsar's service names the topic after the pattern.
      const backlogs = async () => {
        const names = (await admin.topics.getList(namespace)).filter((name) => name.startsWith(topic));
        return Promise.all(
          names.filter((name) => name.endsWith("-DLQ")).map((name) => backlogOf(context, name, subscription)),
        );
      };
      await expect.poll(backlogs, wait).toEqual([1]);
    },
    ...LONG,
  );

  behaviour(
    "has its subscription and grants in a role's list",
    async ({ topic }) => {
      const lists = (initialSubscriptionName: Name) =>
        [
          consumerTopics({ topic, subscription, deadLetterPolicy: policy(initialSubscriptionName) }),
          consumerTopics({ topic, subscription, retryEnable: true, deadLetterPolicy: policy(initialSubscriptionName) }),
          workerTopics({ topic, subscription, deadLetter: { initialSubscriptionName } }),
        ].map((list) => list.at(-1));
      const retained = { actions: ["produce", "consume"], subscriptions: [{ name: subscription }] };
      for (const entry of lists(undefined)) expect(entry).toMatchObject(retained);
      for (const entry of lists(false)) expect(entry).toMatchObject({ actions: ["produce"], subscriptions: [] });
    },
    ...LONG,
  );
});
