import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { readDeclarations } from "../src/declare/declarations.ts";
import { convergeTopics } from "../src/declare/declare-topics.ts";
import { type TopicDeclaration, topicCommands, workerTopics } from "../src/index.ts";
import { adminOf, type FakeService, reply, serve } from "./fake-service.ts";

const ORDERS = "persistent://public/default/orders";

/** Starts a service that answers by the request's line. */
async function serveLines(answer: (line: string) => readonly [status: number, body?: string]): Promise<FakeService> {
  const service: FakeService = await serve((response) =>
    reply(...answer(`${response.req.method} ${response.req.url?.replace(/^.*?\/orders/, "orders")}`))(response),
  );
  return service;
}

describe("declareTopics", () => {
  it.each<[unknown, string]>([
    [{ topic: "a" }, "topics must be an array"],
    [[null], "topics[0] must be an object"],
    [[{ topic: "a", partition: 2 }], 'unknown option "topics[0].partition"'],
    [[{ topic: "a", partitions: Number.NaN }], "topics[0].partitions must be an integer"],
    [
      [
        { topic: "a", partitions: 0 },
        { topic: "public/default/a", partitions: 2 },
      ],
      "as in the other declaration",
    ],
    [[{ topic: "a-partition-0", partitions: 2 }], "topics[0].partitions must be omitted"],
    [[{ topic: "a", segments: 2 }], "topics[0].segments must be omitted"],
    [[{ topic: "a", subscriptions: "s" }], "topics[0].subscriptions must be an array"],
    [[{ topic: "a", subscriptions: [""] }], "topics[0].subscriptions[0].name must be"],
    [[{ topic: "a", subscriptions: [{ name: "s", initialPosition: "latest" }] }], "initialPosition must be"],
    [[{ topic: "non-persistent://a/b/c", subscriptions: ["s"] }], "omitted for a non-persistent topic"],
    [[{ topic: "topic://a/b/c", subscriptions: [{ name: "s", initialPosition: "Latest" }] }], "for a scalable topic"],
    [[{ topic: "a" }, { topic: "topic://a/b/c", subscriptions: ["a/b"] }], "a name without"],
    [[{ topic: "a" }, { topic: "a/b" }], "invalid topic name"],
  ])("rejects %j before any request", async (topics, message) => {
    const { url, requests } = await serve();
    await expect(adminOf(url).declareTopics(topics as TopicDeclaration[])).rejects.toThrow(message);
    expect(requests).toEqual([]);
  });

  it("repeats apply's failed request for more partitions, although the count has changed", async () => {
    let updates = 0;
    const { url } = await serveLines((line) => {
      if (line === "POST orders/partitions") return [++updates === 1 ? 412 : 204];
      return [200, JSON.stringify({ partitions: updates === 0 ? 1 : 2 })];
    });
    const topics = readDeclarations([{ topic: "orders", partitions: 2 }]);
    expect(await convergeTopics(adminOf(url), topics, new Set([ORDERS]), {}, () => {})).toMatchObject([
      { from: 1, to: 2 },
    ]);
    expect(updates).toBe(2);
  });

  it("rejects after a server error, even if the subscription then exists", async () => {
    let names = "[]";
    const { url } = await serveLines((line) => {
      if (line.startsWith("GET")) return [200, line.endsWith("/partitions") ? '{"partitions":0}' : names];
      names = '["s"]';
      return [500];
    });
    const declaring = adminOf(url).declareTopics([{ topic: "orders", subscriptions: ["s"] }]);
    await expect(declaring).rejects.toMatchObject({ code: "SERVER_ERROR" });
  });

  it("creates a subscription again if the topic closed before it had a cursor", async () => {
    let attempts = 0;
    const { url } = await serveLines((line) => {
      if (line.endsWith("/partitions")) return [200, '{"partitions":0}'];
      if (line.startsWith("GET")) return [200, attempts < 2 ? "[]" : '["s"]'];
      const closed = "ManagedLedger orders has already been closed\n\tat PersistentTopic$3.openCursorFailed";
      return ++attempts === 1 ? [500, closed] : [204];
    });
    await adminOf(url).declareTopics([{ topic: "orders", subscriptions: ["s"] }]);
    expect(attempts).toBe(2);
  });

  it("rejects if the broker's changes do not last", async () => {
    const { url } = await serveLines((line) => [line.startsWith("GET") ? 404 : 204]);
    await expect(adminOf(url).declareTopics([{ topic: "orders" }])).rejects.toThrow("does not show them");
  });

  it("stops retrying when the signal aborts", async () => {
    const stop = new AbortController();
    const { url, requests } = await serveLines(() => {
      if (requests.length === 2) stop.abort(new Error("stopped"));
      return [503];
    });
    await expect(adminOf(url).declareTopics([{ topic: "orders" }], { signal: stop.signal })).rejects.toThrow("stopped");
    expect(requests).toHaveLength(2);
  });
});

describe("workerTopics", () => {
  const earliest = [{ name: "s", initialPosition: "Earliest" }];
  const [consume, both] = [["consume"], ["produce", "consume"]];
  const consumers = [{ type: "Shared", subscription: "s", isDurable: true }];

  it("names the retry and dead letter topics after the whole topic", () => {
    expect(
      workerTopics({ topic: "orders-partition-1", subscription: "s", subscriptionInitialPosition: "Latest" }),
    ).toEqual([
      {
        topic: `${ORDERS}-partition-1`,
        subscriptions: [{ name: "s", initialPosition: "Latest" }],
        actions: consume,
        consumers,
      },
      { topic: `${ORDERS}-s-RETRY`, subscriptions: earliest, actions: both, consumers, maxDelayMs: 60_000 },
      { topic: `${ORDERS}-s-DLQ`, subscriptions: earliest, actions: both },
    ]);
  });

  it.each([
    [{ retry: { maxAttempts: 1, minDelayMs: 5000 } }, 0],
    [{ retry: { maxAttempts: 2 } }, 0],
    [{ retry: { maxAttempts: 20 } }, 60_000],
    [{ deadLetter: false, retry: { maxAttempts: 5 } }, 60_000],
    [{ deadLetter: false, retry: { maxAttempts: 5, onExhausted: "ack" } }, 8000],
  ] as const)("lists the longest delay on the retry topic for %j", (options, maxDelayMs) => {
    expect(workerTopics({ topic: "orders", subscription: "s", ...options })[1]).toMatchObject({ maxDelayMs });
  });

  it("lists only the topics that the options use", () => {
    expect(workerTopics({ topics: ["orders"], subscription: "s", deadLetter: false })).toEqual([
      { topic: ORDERS, subscriptions: earliest, actions: consume, consumers },
    ]);
    const deadLetter = { topic: "orders", initialSubscriptionName: "hold" };
    expect(workerTopics({ topicsPattern: /a.*/, subscription: "s", deadLetter })).toEqual([
      {
        topic: ORDERS,
        subscriptions: [{ name: "hold", initialPosition: "Earliest" }],
        actions: both,
        namespaces: [{ namespace: "public/default", actions: consume }],
      },
    ]);
  });

  it("leaves out the subscriptions that only a consumer can create", () => {
    for (const options of [
      { topic: `non-${ORDERS}` },
      { topic: "topic://public/default/orders", subscriptionInitialPosition: "Latest" },
      { topic: ORDERS, consumer: { subscriptionMode: "NonDurable" } },
      { topic: ORDERS, consumer: { subscriptionProperties: { team: "shop" } } },
    ] as const) {
      expect(workerTopics({ ...options, subscription: "s" })[0]).toMatchObject({
        topic: options.topic,
        subscriptions: [],
        actions: consume,
      });
    }
  });
});

describe("topicCommands", () => {
  it("prints each topic once, followed by its subscriptions", () => {
    const commands = topicCommands([
      { topic: "orders-partition-0", subscriptions: ["one"] },
      { topic: "orders", subscriptions: [{ name: "s", initialPosition: "Latest" }] },
      { topic: ORDERS, partitions: 4 },
      { topic: "non-persistent://a/b/c" },
      { topic: "topic://a/b/c", segments: 2, subscriptions: [{ name: "s", type: "QUEUE" }] },
    ]);
    expect(commands.split("\n")).toEqual([
      `pulsar-admin topics create-partitioned-topic ${ORDERS} --partitions=4`,
      `pulsar-admin topics create-subscription ${ORDERS} --subscription=s --messageId=latest`,
      "pulsar-admin topics create non-persistent://a/b/c",
      "pulsar-admin scalable-topics create a/b/c --segments=2",
      "pulsewire subscriptions create --from=earliest --type=Shared -- topic://a/b/c s",
      `pulsar-admin topics create-subscription ${ORDERS}-partition-0 --subscription=one --messageId=earliest`,
    ]);
  });

  // Windows has no POSIX shell.
  it.skipIf(process.platform === "win32")("passes any name through a shell unchanged", () => {
    const [topic, name] = [`${ORDERS}{"cmd":"it's"}`, "-a b;$HOME `echo` * '\n~\\"];
    const script = topicCommands([{ topic, subscriptions: [name] }]).replaceAll(
      "pulsar-admin topics",
      "printf '%s\\0'",
    );
    expect(execFileSync("sh", ["-c", script], { encoding: "utf8" }).split("\0")).toEqual([
      "create",
      topic,
      "create-subscription",
      topic,
      `--subscription=${name}`,
      "--messageId=earliest",
      "",
    ]);
  });
});
