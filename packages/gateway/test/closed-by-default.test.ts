import { once } from "node:events";
import { Schema, TokenAuthentication } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";
import {
  type AllowTopics,
  type ClientFactory,
  type GatewayOptions,
  gatewayTopics,
  passCredentials,
  WebSocketGateway,
} from "../src/index.ts";
import { FakeClient } from "./fake-client.ts";
import { nextJson, serveGateway } from "./served-gateway.ts";

const serviceUrl = "pulsar://127.0.0.1:1";
const authentication = new TokenAuthentication("server");
const allowTopics: AllowTopics = [
  "news",
  { topic: "chat", publish: true },
  { topic: "jobs", subscriptions: ["s", "bare"] },
  { topic: "tasks", subscriptions: ["s"] },
  { topic: "open", subscriptions: "any" },
  "jobs-s-DLQ",
  "open-s-DLQ",
  { topic: "parked", publish: true, subscriptions: ["s"] },
];

const path = (kind: string, target: string): string => `v2/${kind}/persistent/public/default/${target}`;
const DEAD = "maxRedeliverCount=1";

/** Marks a factory of a fake client as the real one is marked. */
function passing(fake: FakeClient, options = {}): ClientFactory {
  return Object.assign(() => fake.client, passCredentials({ serviceUrl, ...options }));
}

/** Returns "open", or the reason that a browser gets with a 403. Checks that a refused session has reached no broker. */
async function outcomeOf(target: string, options?: (fake: FakeClient) => Partial<GatewayOptions>): Promise<string> {
  const fake = new FakeClient();
  const getPartitionsForTopic = vi.fn(async (topic: string) => [`${topic}-partition-0`]);
  const client = { ...fake.client, getPartitionsForTopic };
  const { port } = await serveGateway({ client, allowTopics, ...options?.(fake) });
  const socket = new WebSocket(
    `ws://127.0.0.1:${port}/ws/${target}${target.includes("?") ? "&" : "?"}rejectWithCloseCode=true`,
  );
  onTestFinished(() => socket.terminate());
  const closed = once(socket, "close");
  await once(socket, "open");
  if (fake.open > 0) return "open";
  const [code, reason] = await closed;
  expect([code, getPartitionsForTopic.mock.calls]).toEqual([4403, []]);
  return String(reason);
}

const needs = (entry: string): string => `allowTopics needs ${entry}`;
const publishing = (topic: string): string => needs(`{ topic: "${topic}", publish: true }`);
const consuming = (topic: string, name: string): string => needs(`{ topic: "${topic}", subscriptions: ["${name}"] }`);
const forDeadLetters = (reason: string): string => `${reason}, without a definition, for dead letters`;

describe("a session with the server's credentials", () => {
  // biome-ignore format: one row for each way
  it.each([
    ["a reader", path("reader", "news"), "open"],
    ["a reader of a wider entry", path("reader", "jobs"), "open"],
    ["a reader of an unlisted topic", path("reader", "payroll"), needs('"payroll"')],
    ["a reader of a retry topic", path("reader", "jobs-s-RETRY"), needs('"jobs-s-RETRY"')],
    ["a reader in another namespace", "v2/reader/persistent/a/b/news", needs('"a/b/news"')],
    ["a non-persistent reader", "v2/reader/non-persistent/a/b/news", needs('"non-persistent://a/b/news"')],
    ["a producer", path("producer", "chat"), "open"],
    ["a producer on a plain entry", path("producer", "news"), publishing("news")],
    ["a producer on an unlisted topic", path("producer", "payroll"), publishing("payroll")],
    ["a producer on a consumed topic", path("producer", "open"), publishing("open")],
    ["a producer on a partition", path("producer", "news-partition-0"), publishing("news")],
    ["a producer on a dead letter topic", path("producer", "jobs-s-DLQ"), publishing("jobs-s-DLQ")],
    ["a consumer", path("consumer", "jobs/s"), "open"],
    ["a consumer of any subscription", path("consumer", "open/billing"), "open"],
    ["a consumer on a plain entry", path("consumer", "news/s"), consuming("news", "s")],
    ["a consumer on a published topic", path("consumer", "chat/s"), consuming("chat", "s")],
    ["a worker's subscription", path("consumer", "jobs/billing"), consuming("jobs", "billing")],
    ["a longer subscription", path("consumer", "jobs/s%2Fbilling"), consuming("jobs", "s/billing")],
    ["a non-durable subscription", path("consumer", "jobs/billing?subscriptionMode=NonDurable"), consuming("jobs", "billing")],
    ["a partition's subscription", path("consumer", "jobs-partition-0/billing"), consuming("jobs", "billing")],
    ["a consumer of dead letters", path("consumer", "jobs-s-DLQ/s"), consuming("jobs-s-DLQ", "s")],
    ["several topics", "v3/consumer/s?topics=jobs,tasks,open", "open"],
    ["several topics with a plain entry", "v3/consumer/s?topics=jobs,news", consuming("news", "s")],
    ["another topic's subscription", "v3/consumer/bare?topics=jobs,tasks", consuming("tasks", "bare")],
    ["a pattern", "v3/consumer/s?topicsPattern=jobs", 'topicsPattern needs allowTopics: "any"; list the topics instead'],
    ["its own dead letters", path("consumer", `jobs/s?${DEAD}&initialSubscriptionName=s`), "open"],
    ["its own dead letters by name", path("consumer", `jobs/s?${DEAD}&deadLetterTopic=jobs-s-DLQ&initialSubscriptionName=s`), "open"],
    ["unlisted dead letters", path("consumer", `jobs/bare?${DEAD}`), forDeadLetters(needs('"jobs-bare-DLQ"'))],
    ["another subscription on its dead letters", path("consumer", `jobs/s?${DEAD}&initialSubscriptionName=x`), forDeadLetters(consuming("jobs-s-DLQ", "x"))],
    ["dead letters of any subscription", path("consumer", `open/s?${DEAD}`), forDeadLetters(publishing("open-s-DLQ"))],
    ["dead letters on a plain entry", path("consumer", `jobs/s?${DEAD}&deadLetterTopic=news`), forDeadLetters(publishing("news"))],
    ["another subscription's dead letters", path("consumer", `jobs/bare?${DEAD}&deadLetterTopic=jobs-s-DLQ`), forDeadLetters(publishing("jobs-s-DLQ"))],
    ["another topic's dead letters", `v3/consumer/s?topics=jobs,tasks&${DEAD}&deadLetterTopic=jobs-s-DLQ`, forDeadLetters(publishing("jobs-s-DLQ"))],
    ["chosen dead letters", path("consumer", `jobs/s?${DEAD}&deadLetterTopic=parked&initialSubscriptionName=s`), "open"],
    ["a subscription on chosen dead letters", path("consumer", `jobs/s?${DEAD}&deadLetterTopic=chat&initialSubscriptionName=s`), forDeadLetters(needs('{ topic: "chat", publish: true, subscriptions: ["s"] }'))],
  ])("decides on %s", async (_, target, outcome) => {
    expect(await outcomeOf(target)).toBe(outcome);
  });

  const orders = defineTopic({ name: "orders", schema: Schema.string });
  const needsDefault = '"orders" has a definition, so it needs a dead letter topic of its own: omit deadLetterTopic';
  it.each([
    ["its default topic", `orders/s?${DEAD}`, "open"],
    ["its default topic by name", `orders/s?${DEAD}&deadLetterTopic=orders-s-DLQ`, "open"],
    ["an unlisted default topic", `orders/x?${DEAD}`, forDeadLetters(publishing("orders-x-DLQ"))],
    ["a topic that shows every field", `orders/s?${DEAD}&deadLetterTopic=chat`, needsDefault],
    ["a second default topic", `orders-s-DLQ/s?${DEAD}`, "open"],
    [
      "a second topic that shows every field",
      `orders-s-DLQ/s?${DEAD}&deadLetterTopic=chat`,
      needsDefault.replace("orders", "orders-s-DLQ"),
    ],
    ["the topic of another definition", `orders/eu-s?${DEAD}`, needsDefault],
  ])("decides on a definition's dead letters in %s", async (_, target, outcome) => {
    const entries: AllowTopics = [
      { topic: orders, subscriptions: "any" },
      { topic: defineTopic({ name: "orders-eu", schema: Schema.bytes }), subscriptions: ["s"] },
      { topic: "orders-s-DLQ", subscriptions: ["s"] },
      ...["orders-s-DLQ", "orders-s-DLQ-s-DLQ", "orders-eu-s-DLQ", "chat"].map((topic) => ({ topic, publish: true })),
    ];
    expect(await outcomeOf(path("consumer", target), () => ({ allowTopics: entries }))).toBe(outcome);
  });

  it("takes no other topic or subscription from the URL", async () => {
    const { connect, fake } = await serveGateway({ allowTopics });
    const spies = (["createReader", "createProducer", "subscribe"] as const).map((name) => vi.spyOn(fake.client, name));
    const names = "topic topics topicsPattern subscription subscriptionName subscriptionRolePrefix";
    const query = `${names} retryLetterTopic`.split(" ").map((name) => `${name}=billing`);
    for (const target of [path("reader", "news"), path("producer", "chat"), path("consumer", "jobs/s")]) {
      await connect(`/ws/${target}?retryEnable=true&${query.join("&")}`);
    }
    await connect(`/ws/${path("producer", "chat")}?initialSubscriptionName=billing`);
    for (const spy of spies) {
      expect(spy).toHaveBeenCalled();
      for (const [options] of spy.mock.calls) expect(Object.values(options).join()).not.toContain("billing");
    }
  });

  it("leaves every use to authorize with any", async () => {
    const target = path("consumer", "payroll/billing");
    const authorize = () => ({ status: 403, reason: "not yours" });
    expect(await outcomeOf(target, () => ({ allowTopics: "any" }))).toBe("open");
    expect(await outcomeOf(target, () => ({ allowTopics: "any", authorize }))).toBe("not yours");
  });

  it("adds up the entries of one topic", async () => {
    const entries = [{ topic: "t", publish: true }, { topic: "t", subscriptions: ["s"] }, "t"];
    for (const target of [path("producer", "t"), path("consumer", "t/s")]) {
      expect(await outcomeOf(target, () => ({ allowTopics: entries }))).toBe("open");
    }
  });

  it("keeps a topic's definition when an entry with its name allows more", async () => {
    const entries = [defineTopic({ name: "t", schema: Schema.string }), { topic: "public/default/t", publish: true }];
    for (const list of [entries, entries.toReversed()]) {
      const { connect } = await serveGateway({ allowTopics: list });
      const socket = await connect(`/ws/${path("producer", "t")}`);
      socket.send(JSON.stringify({ payload: "", deliverAfterMs: 1 }));
      expect(await nextJson(socket)).toMatchObject({ errorMsg: expect.stringContaining("definition refuses") });
    }
  });
});

describe.each<[string, (fake: FakeClient) => GatewayOptions["client"], string, boolean, boolean]>([
  ["a shared client", (fake) => fake.client, "token=ada", true, true],
  ["the application's factory", (fake) => () => fake.client, "token=ada", true, true],
  ["the gateway's token", (fake) => passing(fake, { authentication }), "", true, true],
  ["a caller's token beside the gateway's", (fake) => passing(fake, { authentication }), "token=ada", true, false],
  ["a caller's token", passing, "token=ada", false, false],
  ["no credentials at all", passing, "", false, false],
])("with %s", (_, clientOf, query, needsList, isLimited) => {
  it(`${needsList ? "requires" : "does not require"} allowTopics`, async () => {
    const start = async () => new WebSocketGateway({ client: clientOf(new FakeClient()) }).close();
    if (needsList) await expect(start()).rejects.toThrow("allowTopics must be an array of the topics");
    else await start();
  });

  it(`allows ${isLimited ? "only reading" : "everything"} on a listed topic, and nothing on others`, async () => {
    const options = (fake: FakeClient) => ({ client: clientOf(fake), allowTopics: ["news", "failed"] });
    const consumer = `news/s?${DEAD}&deadLetterTopic=failed&initialSubscriptionName=x&`;
    for (const target of [path("producer", "news?"), path("consumer", consumer)]) {
      expect((await outcomeOf(target + query, options)) === "open").toBe(!isLimited);
    }
    expect(await outcomeOf(path("reader", `payroll?${query}`), options)).toBe(needs('"payroll"'));
  });

  it(`${isLimited ? "drops" : "keeps"} the properties and producer names of services`, async () => {
    const fake = new FakeClient();
    const createProducer = vi.spyOn(fake.client, "createProducer");
    const { connect } = await serveGateway({ client: clientOf(fake), allowTopics: "any" });
    const socket = await connect(`/ws/${path("producer", "t")}?producerName=billing&${query}`);
    const reserved = [
      "pw-kind pw-id pw-reply-to pw-cancel-to pw-deadline pw-content pw-schema pw-reason pw-raw-entry",
      "PULSEWIRE_ID PULSEWIRE_PUBLISHED PULSEWIRE_COPY",
      "REAL_TOPIC REAL_SUBSCRIPTION ORIGIN_MESSAGE_ID ORIGIN_MESSAGE_IDY_TIME RECONSUMETIMES DELAY_TIME",
      "traceparent tracestate baggage b3 x-b3-sampled uber-trace-id uberctx-user sentry-trace X-Amzn-Trace-Id",
      "ot-tracer-traceid ot-baggage-user x-datadog-trace-id x-instana-t x-cloud-trace-context",
    ].flatMap((names) => names.split(" "));
    const own = { room: "1", "baggage-tag": "1" };
    const properties = { ...Object.fromEntries(reserved.map((name) => [name, "1"])), ...own };
    socket.send(JSON.stringify({ payload: "", properties }));
    await nextJson(socket);
    expect(fake.sent[0]?.properties).toEqual(isLimited ? own : properties);
    expect(createProducer.mock.calls[0]?.[0].name).toBe(isLimited ? "websocket-billing" : "billing");
  });
});

it("keeps only the trace context of a caller with its own credentials on a topic with a definition", async () => {
  const fake = new FakeClient();
  const createProducer = vi.spyOn(fake.client, "createProducer");
  const defined = defineTopic({ name: "t", schema: Schema.string });
  const { connect } = await serveGateway({ client: passing(fake), allowTopics: [defined] });
  const socket = await connect(`/ws/${path("producer", "t")}?producerName=billing&token=ada`);
  socket.send(JSON.stringify({ payload: "", properties: { "pw-kind": "req", REAL_TOPIC: "a", traceparent: "1" } }));
  await nextJson(socket);
  expect(fake.sent[0]?.properties).toEqual({ traceparent: "1" });
  expect(createProducer.mock.calls[0]?.[0].name).toBe("websocket-billing");
});

it("refuses an entry that the broker's grants would override", () => {
  expect(() => new WebSocketGateway({ client: passCredentials({ serviceUrl }), allowTopics })).toThrow("grants decide");
});

it("plans the grants and subscriptions of each entry", () => {
  const ticks = { topic: "non-persistent://public/default/ticks", subscriptions: ["s"] };
  // A definition takes no dead letters.
  const defined = defineTopic({ name: "tasks-s-DLQ", schema: Schema.string });
  const planned = gatewayTopics({ allowTopics: [...allowTopics, "jobs-partition-1-s-DLQ", ticks, defined] }).map(
    ({ topic, actions, subscriptions = [], needsRetention = false }) => [
      topic.split("/").at(-1),
      actions?.join(),
      subscriptions,
      needsRetention,
    ],
  );
  expect(planned).toEqual([
    ["news", "consume", [], true],
    ["chat", "produce,consume", [], true],
    ["jobs", "consume", ["s", "bare"], false],
    ["tasks", "consume", ["s"], false],
    ["open", "consume", [], true],
    ["jobs-s-DLQ", "produce,consume", ["s"], false],
    ["open-s-DLQ", "consume", [], true],
    ["parked", "produce,consume", ["s"], false],
    ["jobs-partition-1-s-DLQ", "produce,consume", ["s"], false],
    ["ticks", "consume", [], false],
    ["tasks-s-DLQ", "consume", [], true],
  ]);
});
