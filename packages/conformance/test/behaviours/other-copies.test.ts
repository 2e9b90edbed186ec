import { Controller } from "@nestjs/common";
import { EventPattern, Payload } from "@nestjs/microservices";
import { type DeadLetterPolicy, identityOf, type Message, Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { WebSocket } from "ws";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { connectClient } from "../../src/pulsar-client/connect-client.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";

type Context = BehaviourContext<BrokerUnderTest>;
type Start = (context: Context, topicsPattern: string, seen: unknown[], subscription?: string) => Promise<unknown>;

const wait = { timeout: 20_000 };
const receive = { timeoutMs: wait.timeout };
const LONG: [undefined, string[]] = [undefined, ["long-on-pulsar"]];
const encode = (value: string) => Buffer.from(JSON.stringify(value));
const decode = (data: Uint8Array): unknown => JSON.parse(Buffer.from(data).toString());
const from = (subscription = "audit") => ({ subscription, subscriptionInitialPosition: "Earliest" }) as const;

async function gatewayUrl(context: Context): Promise<string> {
  const { url, close } = await serveGateway({ client: context.connect() });
  context.onEnd(close);
  return url.replace(/^http/u, "ws");
}

const consumer: Start = ({ connect }, topicsPattern, seen, subscription) =>
  connect().subscribe({
    topicsPattern,
    ...from(subscription),
    messageListener: (message, own) => {
      seen.push(decode(message.data));
      return own.acknowledge(message);
    },
  });

/** Each subscribes as `audit`, and adds the values that it gets to `seen`. */
const SKIPPING: Record<string, Start> = {
  "a consumer": consumer,
  "a worker": ({ connect }, topicsPattern, seen) =>
    connect().createWorker({
      topicsPattern,
      ...from(),
      schema: Schema.json(),
      handler: (value) => void seen.push(value),
    }),
  "a NestJS handler": (context, pattern, seen) => {
    @Controller()
    class Audit {
      @EventPattern(new RegExp(pattern, "u"))
      handle(@Payload() value: unknown): void {
        seen.push(value);
      }
    }
    return startNestService(context, [Audit], from());
  },
  "a WebSocket consumer of the gateway": async (context, topicsPattern, seen) => {
    const client = connectWebSocket(context, { serviceUrl: await gatewayUrl(context) });
    const own = await client.subscribe({ topicsPattern, ...from() });
    void (async () => {
      for await (const message of own) {
        seen.push(decode(message.value));
        await own.acknowledge(message);
      }
    })();
  },
};

const READING_ALL: Record<string, Start> = {
  "the drop-in": (context, topicsPattern, seen) =>
    connectClient(context).subscribe({
      topicsPattern,
      ...from(),
      listener: (message, own) => {
        seen.push(decode(message.getData()));
        void own.acknowledge(message);
      },
    }),
  "another client of the gateway": async (context, topicsPattern, seen) => {
    const query = new URLSearchParams({ topicsPattern, subscriptionInitialPosition: "Earliest" });
    const socket = new WebSocket(`${await gatewayUrl(context)}/ws/v3/consumer/audit?${query.toString()}`);
    context.onEnd(async () => socket.close());
    socket.on("message", (text: Buffer) => {
      const { messageId, payload } = JSON.parse(String(text)) as { messageId: string; payload: string };
      seen.push(decode(Buffer.from(payload, "base64")));
      socket.send(JSON.stringify({ messageId }));
    });
  },
};

const orders = ({ namespace }: Context, name: string): string => `persistent://${namespace}/orders-${name}`;
const custom = (context: Context) => ({
  retryLetterTopic: orders(context, "later"),
  deadLetterTopic: orders(context, "parked"),
});

/** Publishes an order to `orders-eu`, where the subscription retries it once, and then dead-letters it. */
async function failOrder(
  context: Context,
  subscription: string,
  policy: Partial<DeadLetterPolicy> = {},
): Promise<Message<Uint8Array>> {
  const client = context.connect();
  const topic = orders(context, "eu");
  const deadLetterPolicy = { maxRedeliverCount: 1, ...policy };
  const failing = await client.subscribe({ topic, ...from(subscription), retryEnable: true, deadLetterPolicy });
  await failing.reconsumeLater(await failing.receive(receive), 0);
  const retry = await failing.receive(receive);
  await failing.reconsumeLater(retry, 0);
  await failing.close();
  return retry;
}

async function publish(context: Context, name: string, value: string, fields: object = {}): Promise<void> {
  const producer = await context.connect().createProducer({ topic: orders(context, name) });
  await producer.send({ value: encode(value), ...fields });
}

/** Keeps the mark of a copy, which `send()` drops. */
async function forwardAsOtherClient(
  { connectRaw }: Context,
  topic: string,
  text: string,
  given: Record<string, string>,
): Promise<void> {
  const properties = Object.entries(given).map(([key, value]) => ({ key, value }));
  await (await createProducer(await connectRaw(), topic)).send(JSON.stringify(text), { metadata: { properties } });
}

/** Returns the values that a pattern gets from the stored messages. */
async function seenBy(context: Context, start: Start, pattern: string, subscription = "audit"): Promise<unknown[]> {
  const seen: unknown[] = [];
  await start(context, orders(context, pattern), seen, subscription);
  const topics = await context.admin.topics.getList(context.namespace);
  const settled = async (): Promise<boolean> => {
    const backlogs = await Promise.all(topics.map((topic) => backlogOf(context, topic, subscription)));
    return backlogs.includes(0) && !backlogs.some(Boolean) && seen.length > 0;
  };
  await expect.poll(settled, wait).toBe(true);
  return seen.toSorted((a, b) => String(a).localeCompare(String(b)));
}

/** Stores an order and four copies: two under default names, and two under custom ones. */
async function storeCopies(context: Context): Promise<void> {
  await publish(context, "eu", "order");
  await failOrder(context, "billing");
  await failOrder(context, "shipping", custom(context));
}

onEachBroker("the copies of other subscriptions", (behaviour) => {
  for (const [path, start] of Object.entries(SKIPPING)) {
    behaviour(`do not reach the pattern of ${path}`, async (context) => {
      await storeCopies(context);
      expect(await seenBy(context, start, ".*")).toEqual(["order"]);
      for (const name of ["eu-billing-RETRY", "eu-billing-DLQ"])
        expect(await backlogOf(context, orders(context, name), "audit")).toBeUndefined();
      expect(await backlogOf(context, orders(context, "parked"), "shipping")).toBe(1);
    });

    behaviour(
      `reach the pattern of ${path} if it names their topics`,
      async (context) => {
        await storeCopies(context);
        expect(await seenBy(context, start, "(eu|later|parked|.*-DLQ|.*-RETRY)")).toHaveLength(5);
      },
      ...LONG,
    );
  }

  for (const [path, start] of Object.entries(READING_ALL)) {
    behaviour(
      `reach the pattern of ${path}, as with Apache Pulsar's clients`,
      async (context) => {
        await storeCopies(context);
        const seen: unknown[] = [];
        await start(context, orders(context, ".*"), seen);
        await expect.poll(() => seen, wait).toHaveLength(5);
      },
      ...LONG,
    );
  }

  behaviour(
    "reach a pattern that does not match the original's topic",
    async (context) => {
      await storeCopies(context);
      expect(await seenBy(context, consumer, "[l-p].*")).toEqual(["order", "order"]);
    },
    ...LONG,
  );

  for (const [title, initialSubscriptionName] of [
    ["reach the subscription that retains them", "audit"],
    ["reach every subscription if none is known to retain them", false],
  ] as const) {
    behaviour(
      title,
      async (context) => {
        await publish(context, "eu", "order");
        await failOrder(context, "shipping", { deadLetterTopic: orders(context, "parked"), initialSubscriptionName });
        expect(await seenBy(context, consumer, ".*")).toEqual(["order", "order"]);
      },
      ...LONG,
    );
  }

  behaviour(
    "stay in the backlog of a service with the same subscription name",
    async (context) => {
      await publish(context, "eu", "order");
      await failOrder(context, "audit");
      const seen: unknown[] = [];
      await consumer(context, orders(context, ".*"), seen);
      await publish(context, "eu", "next");
      await expect.poll(() => seen, wait).toEqual(["next"]);
      expect(await backlogOf(context, orders(context, "eu-audit-DLQ"), "audit")).toBe(1);
    },
    ...LONG,
  );

  behaviour(
    "are delivered once an application forwards or replays them",
    async (context) => {
      await publish(context, "eu", "order");
      const retry = await failOrder(context, "shipping", custom(context));
      const fields = { properties: retry.properties, messageIdentity: identityOf(retry) };
      await publish(context, "eu", "replayed", fields);
      await publish(context, "us", "forwarded", fields);
      expect(await seenBy(context, consumer, ".*")).toEqual(["forwarded", "order", "replayed"]);
    },
    ...LONG,
  );

  behaviour(
    "do not hide the ordinary messages of a topic",
    async (context) => {
      await publish(context, "eu", "order");
      await failOrder(context, "shipping", custom(context));
      for (const name of ["parked", "later"]) await publish(context, name, `plain ${name}`);
      expect(await seenBy(context, consumer, ".*")).toEqual(["order", "plain later", "plain parked"]);
    },
    ...LONG,
  );

  for (const [title, subscription, pattern, name] of [
    ["a subscription's name has a hyphen", "billing-service", "(eu|.*[A-Z])", undefined],
    ["a subscription's name ends in the pattern's own", "billing-audit", ".*", undefined],
    ["their topic's name has only the words of the original's", "billing", ".*", "eu-orders"],
    ["the pattern's syntax contains a word of their topic's name", "billing", ".{2,}", "eu-2"],
  ] as const) {
    behaviour(
      `do not reach a pattern if ${title}`,
      async (context) => {
        await publish(context, "eu", "order");
        await failOrder(context, subscription, { deadLetterTopic: name && orders(context, name) });
        expect(await seenBy(context, consumer, pattern)).toEqual(["order"]);
      },
      ...LONG,
    );
  }

  behaviour(
    "do not reach a pattern from another client's retry topic, unlike its own subscription's retries",
    async (context) => {
      await publish(context, "eu", "order");
      await publish(context, "RETRY", "other", { properties: { REAL_TOPIC: orders(context, "eu") } });
      await publish(context, "eu-audit-RETRY", "own", { properties: { REAL_TOPIC: orders(context, "eu") } });
      expect(await seenBy(context, consumer, ".*")).toEqual(["order", "own"]);
    },
    ...LONG,
  );

  behaviour(
    "are delivered from a topic that is not the one in their mark",
    async (context) => {
      const properties = { PULSEWIRE_COPY: `${orders(context, "parked")} billing`, REAL_TOPIC: orders(context, "eu") };
      await forwardAsOtherClient(context, orders(context, "us"), "forwarded", properties);
      expect(await seenBy(context, consumer, ".*")).toEqual(["forwarded"]);
    },
    ...LONG,
  );

  behaviour(
    "reach a pattern that does not read the original's domain",
    async (context) => {
      const REAL_TOPIC = `non-${orders(context, "eu")}`;
      const parked = orders(context, "parked");
      await forwardAsOtherClient(context, parked, "copy", { PULSEWIRE_COPY: `${parked} billing`, REAL_TOPIC });
      expect(await seenBy(context, consumer, ".*")).toEqual(["copy"]);
    },
    ...LONG,
  );

  behaviour(
    "reach a consumer that lists their retry topic in topics",
    async (context) => {
      const retryLetterTopic = orders(context, "audit-RETRY");
      await publish(context, "eu", "order");
      await failOrder(context, "billing", { retryLetterTopic });
      const audit = await context.connect().subscribe({
        topics: [orders(context, "us"), retryLetterTopic],
        ...from(),
        retryEnable: true,
      });
      expect(decode((await audit.receive(receive)).data)).toBe("order");
    },
    ...LONG,
  );

  behaviour("cannot be imitated by a page", async (context) => {
    const topic = orders(context, "eu");
    const page = connectWebSocket(context, { serviceUrl: await gatewayUrl(context) });
    const properties = { PULSEWIRE_COPY: `${topic} billing`, REAL_TOPIC: orders(context, "us") };
    await (await page.createProducer({ topic })).send({ value: encode("imitation"), properties });
    await publish(context, "eu", "order");
    expect(await seenBy(context, consumer, ".*")).toEqual(["imitation", "order"]);
  });

  behaviour(
    "do not hold back a cumulative acknowledgement, or acknowledge an earlier message",
    async (context) => {
      const parked = orders(context, "parked");
      await publish(context, "parked", "before");
      await publish(context, "eu", "order");
      await failOrder(context, "shipping", { deadLetterTopic: parked });
      await publish(context, "parked", "after");
      const audit = await context.connect().subscribe({ topicsPattern: orders(context, ".*"), ...from() });
      const messages = [await audit.receive(receive), await audit.receive(receive), await audit.receive(receive)];
      await expect.poll(() => backlogOf(context, parked, "audit"), wait).toBe(2);
      for (const message of messages) if (decode(message.data) === "after") await audit.acknowledgeCumulative(message);
      await expect.poll(() => backlogOf(context, parked, "audit"), wait).toBe(0);
    },
    ...LONG,
  );

  behaviour("do not reach a consumer that shares their retry topic", async (context) => {
    const { retryLetterTopic } = custom(context);
    await publish(context, "eu", "order");
    await failOrder(context, "billing", { retryLetterTopic });
    const shipping = await context.connect().subscribe({
      topic: orders(context, "us"),
      ...from("shipping"),
      retryEnable: true,
      deadLetterPolicy: { maxRedeliverCount: 1, retryLetterTopic },
    });
    await publish(context, "us", "own");
    await shipping.reconsumeLater(await shipping.receive(receive), 0);
    const retry = await shipping.receive(receive);
    expect([retry.topic, decode(retry.data)]).toEqual([retryLetterTopic, "own"]);
    await shipping.acknowledge(retry);
    await expect.poll(() => backlogOf(context, retryLetterTopic, "shipping"), wait).toBe(0);
  });
});
