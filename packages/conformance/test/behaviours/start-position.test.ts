// @module-tag long-on-pulsar
// Add a row for every new path that can create a subscription.
import { once } from "node:events";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload } from "@nestjs/microservices";
import { consumerTopics, workerTopics } from "@pulsewire/admin";
import type { TopicDeclaration } from "@pulsewire/client";
import { pullTopics } from "@pulsewire/express";
import { PulsarEvent, PulsarModule } from "@pulsewire/nestjs";
import { moduleTopics, serverTopics } from "@pulsewire/nestjs/admin";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { WebSocket } from "ws";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { runCli } from "../../src/cli/run-cli.ts";
import { post, serve } from "../../src/express/serve.ts";
import { connectClient } from "../../src/pulsar-client/connect-client.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";

type Context = BehaviourContext<BrokerUnderTest>;
/** Resolves once it has subscribed, with a function that returns the first message. */
type Open = (context: Context) => Promise<() => Promise<unknown>>;
type List = (context: Context) => readonly object[] | Promise<readonly object[]>;

const subscription = "s";
const NON_DURABLE = { subscriptionMode: "NonDurable" } as const;
const parse = (data: Uint8Array): unknown => JSON.parse(Buffer.from(data).toString());
const firstOf = (own: { receive(): Promise<{ data: Uint8Array }> }) => async () => parse((await own.receive()).data);
const gatewayOf = (context: Context): Promise<string> =>
  serve(
    context,
    (_app, pulsar, server) => void pulsar.websocket({ allowTopics: "any", authorize: () => true }).attach(server),
  );
const serviceOf = async ({ broker }: Context): Promise<string> => broker.adminUrl;

const statsOf = ({ admin, topic }: Context) =>
  eventually(async () => {
    const stats = (await admin.topics.getStats(topic)).subscriptions[subscription];
    expect(stats).toBeDefined();
    return stats;
  });

const consumer =
  (options = {}): Open =>
  async ({ connect, topic }) =>
    firstOf(await connect().subscribe({ topic, subscription, ...options }));

const worker =
  (options = {}): Open =>
  async ({ connect, topic }) => {
    const first = new Deferred<unknown>();
    await connect().createWorker({ topic, subscription, ...options, handler: (data) => first.resolve(parse(data)) });
    return () => first.promise;
  };

function nestParts({ topic, broker }: Context, options = {}) {
  const first = new Deferred<unknown>();
  @Controller()
  class Events {
    @PulsarEvent(topic, { concurrency: 1, ...options })
    handle(@Payload() value: unknown): void {
      first.resolve(value);
    }
  }
  const root = PulsarModule.forRoot({ client: { serviceUrl: broker.serviceUrl }, server: { subscription } });
  @Module({ imports: [root], controllers: [Events] })
  class App {}
  return { App, Events, first: () => first.promise };
}

const nestServer =
  (options = {}): Open =>
  async (context) => {
    const { Events, first } = nestParts(context, options);
    await startNestService(context, [Events], { subscription });
    return first;
  };

const nestModule: Open = async (context) => {
  const { App, first } = nestParts(context);
  const app = await NestFactory.createMicroservice(App, { ...PulsarModule.microservice(), logger: false });
  context.onEnd(() => app.close());
  await app.listen();
  return first;
};

const pullRoute =
  (options = {}): Open =>
  async (context) => {
    const allow = [{ topic: context.topic, subscription, ...options }];
    const url = await serve(context, (app, pulsar) => app.use(pulsar.pull({ allow })));
    await statsOf(context);
    return async () => {
      const response = await post(`${url}/${subscription}?waitMs=30000`, {});
      const { messages } = (await response.json()) as { messages: { data: string }[] };
      return parse(Buffer.from(messages[0]?.data ?? "", "base64"));
    };
  };

const webSocketClient =
  (urlOf: typeof gatewayOf, options = {}): Open =>
  async (context) => {
    const client = connectWebSocket(context, { serviceUrl: (await urlOf(context)).replace("http", "ws") });
    return firstOf(await client.subscribe({ topic: context.topic, subscription, ...options }));
  };

const otherWebSocketClient =
  (urlOf: typeof gatewayOf): Open =>
  async (context) => {
    const path = `/ws/v2/consumer/${context.topic.replace("://", "/")}/${subscription}`;
    const socket = new WebSocket((await urlOf(context)).replace("http", "ws") + path);
    context.onEnd(async () => socket.terminate());
    const first = once(socket, "message");
    await once(socket, "open");
    return async () => parse(Buffer.from(JSON.parse(String((await first)[0])).payload, "base64"));
  };

const dropIn: Open = async (context) => {
  const own = await connectClient(context).subscribe({ topic: context.topic, subscription });
  return async () => parse((await own.receive(30_000)).getData());
};

const consume: Open = async (context) => {
  const result = runCli(context, ["consume", context.topic, "-s", subscription, "--count", "1", "--raw"]);
  await statsOf(context);
  return async () => JSON.parse((await result).stdout);
};

const perfConsume: Open = async (context) => {
  const result = runCli(context, ["perf", "consume", context.topic, "-s", subscription, "--yes", "--count", "1"]);
  await statsOf(context);
  return async () => {
    await result;
    // It prints no messages. If it has taken the stored one, the next one remains.
    return (await statsOf(context))?.msgBacklog === 0 ? "next" : "stored";
  };
};

/** Each path, the first message that it receives, and what it lists for `plan`, `apply` and the start check. */
const PATHS: readonly (readonly [string, "stored" | "next", Open, List?])[] = [
  ["a consumer", "stored", consumer(), ({ topic }) => consumerTopics({ topic, subscription })],
  [
    "a pattern consumer",
    "stored",
    async ({ connect, topic }) => firstOf(await connect().subscribe({ topicsPattern: topic, subscription })),
  ],
  ["a worker", "stored", worker(), ({ topic }) => workerTopics({ topic, subscription })],
  ["new PulsarServer()", "stored", nestServer(), (context) => serverTopics(nestParts(context).App, { subscription })],
  [
    "the server of PulsarModule",
    "stored",
    nestModule,
    (context) => moduleTopics(nestParts(context).App, { server: { subscription } }),
  ],
  ["a pull route", "stored", pullRoute(), ({ topic }) => pullTopics({ allow: [{ topic, subscription }] })],
  ["the WebSocket client on a gateway", "stored", webSocketClient(gatewayOf)],
  ["the WebSocket client on the broker's service", "stored", webSocketClient(serviceOf)],
  [
    "a consumer at Latest",
    "next",
    consumer({ subscriptionInitialPosition: "Latest" }),
    ({ topic }) => consumerTopics({ topic, subscription, subscriptionInitialPosition: "Latest" }),
  ],
  ["a pull route at Latest", "next", pullRoute({ subscriptionInitialPosition: "Latest" })],
  ["a non-durable consumer", "next", consumer(NON_DURABLE)],
  ["a non-durable worker", "next", worker({ consumer: NON_DURABLE })],
  ["a non-durable WebSocket consumer", "next", webSocketClient(gatewayOf, NON_DURABLE)],
  ["a NestJS broadcast", "next", nestServer({ broadcast: true })],
  ["another WebSocket client on a gateway", "next", otherWebSocketClient(gatewayOf)],
  ["another WebSocket client on the broker's service", "next", otherWebSocketClient(serviceOf)],
  ["the drop-in", "next", dropIn],
  ["pulsewire consume", "next", consume],
  ["pulsewire perf consume", "next", perfConsume],
];

onEachBroker("a new subscription", (behaviour) => {
  for (const [name, expected, open, list] of PATHS) {
    behaviour(`of ${name} starts at the ${expected} message`, async (context) => {
      const { connect, topic } = context;
      const client = connect();
      await keepMessages(client, topic);
      const producer = await client.createProducer({ topic });
      await producer.send({ value: Buffer.from('"stored"') });
      const first = await open(context);
      await producer.send({ value: Buffer.from('"next"') });
      expect(await first()).toBe(expected);
      if (list === undefined) return;
      const listed = ((await list(context)) as TopicDeclaration[]).find((each) => each.topic === topic);
      const initialPosition = expected === "stored" ? "Earliest" : "Latest";
      expect(listed?.subscriptions).toEqual([{ name: subscription, initialPosition }]);
    });
  }

  behaviour("of the drop-in starts at the stored message of a topic that its pattern finds later", async (context) => {
    const { connect, topic } = context;
    // Brokers only watch patterns of up to 50 characters.
    const own = await connectClient(context).subscribe({
      topicsPattern: `persistent://${context.namespace}/t-.*`,
      subscription,
    });
    await (await connect().createProducer({ topic })).send({ value: Buffer.from('"stored"') });
    expect(parse((await own.receive(30_000)).getData())).toBe("stored");
  });
});
