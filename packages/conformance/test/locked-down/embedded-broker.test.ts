import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarAdmin, producerTopics } from "@pulsewire/admin";
import { EmbeddedBroker, EmbeddedCluster } from "@pulsewire/broker";
import { PulsarClient, Schema, TokenAuthentication } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished } from "vitest";

const topic = "shop/eu/orders";
const lockedDown = {
  api: producerTopics({ topic }),
  any: { namespace: "shop/eu", actions: ["produce", "consume"] },
} as const;

it.for([EmbeddedBroker, EmbeddedCluster])(
  "allows only what the declaration lists, also after a restart",
  async (Broker) => {
    await using broker = await Broker.start({ lockedDown });
    await broker.restart();
    const connect = (token?: string) =>
      new PulsarClient({
        serviceUrl: broker.serviceUrl,
        authentication: token === undefined ? undefined : new TokenAuthentication(token),
        logger: { ...silentLogger },
      });
    await using api = connect(broker.token("api"));
    await using any = connect(broker.token("any"));
    await using anonymous = connect();
    const outcomes = [
      api.createProducer({ topic }),
      api.createReader({ topic, startMessageId: "latest" }),
      anonymous.createProducer({ topic }),
      any.createProducer({ topic: "shop/eu/other" }),
      any.subscribe({ topic, subscription: "new" }),
      any.createProducer({ topic, schema: Schema.string }),
    ].map((opened) =>
      opened.then(
        () => "works",
        ({ code }) => code,
      ),
    );
    expect(await Promise.all(outcomes)).toEqual([
      "works",
      "AUTHORIZATION",
      "AUTHENTICATION",
      "TOPIC_NOT_FOUND",
      "SUBSCRIPTION_NOT_FOUND",
      "INCOMPATIBLE_SCHEMA",
    ]);
  },
);

it("gives the superuser a token for the admin API", async () => {
  await using broker = await EmbeddedBroker.start({ lockedDown });
  const authentication = new TokenAuthentication(broker.token("superuser"));
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl, authentication });
  expect(await admin.topics.getList("shop/eu")).toEqual([`persistent://${topic}`]);
});

it.for([
  [{ lockedDown: {} }, /a list for each role/u],
  [{ lockedDown: { api: [{ topic, action: "produce" }] } }, /api\[0\]\.action/u],
  [{ lockedDown: { superuser: [] } }, /rename it/u],
  [{ lockedDown, authentication: { basic: { users: {} } } }, /omit those/u],
  [
    {
      lockedDown: {
        a: producerTopics({ topic, schema: Schema.string }),
        b: producerTopics({ topic, schema: Schema.int32 }),
      },
    },
    /refuse the schema that b writes/u,
  ],
] as const)("rejects the options %#", async ([options, message]) => {
  await expect(EmbeddedBroker.start(options as never)).rejects.toMatchObject({
    code: "INVALID_OPTIONS",
    message: expect.stringMatching(message),
  });
});

it("refuses to add partitions to the topics of its data folder", async () => {
  const dataDir = await mkdtemp(join(tmpdir(), "pulsewire-locked-"));
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }));
  const start = (partitions: number) =>
    EmbeddedBroker.start({ dataDir, lockedDown: { api: [{ topic: "orders", partitions, actions: ["produce"] }] } });
  await (await start(2)).close();
  await expect(start(3)).rejects.toThrow(/has 2 of 3 partitions.*--add-partitions/u);
  await (await start(2)).close();
});

it("has no tokens without the option", async () => {
  await using broker = await EmbeddedBroker.start();
  expect(() => broker.token("api")).toThrow(/lockedDown/u);
});

it("starts and makes every change, even if a policy would refuse a service", async ({ onTestFinished }) => {
  const dataDir = await mkdtemp(join(tmpdir(), "locked-down-"));
  onTestFinished(() => rm(dataDir, { recursive: true }));
  {
    await using earlier = await EmbeddedBroker.start({ dataDir });
    await using admin = new PulsarAdmin({ serviceUrl: earlier.webServiceUrl });
    await admin.topics.createNonPartitionedTopic("orders");
    await admin.topics.terminateTopic("orders");
    await admin.namespaces.setEncryptionRequiredStatus("public/default", true);
  }
  const roles = {
    api: producerTopics({ topic: "orders" }),
    "web-*": { topic, partitions: 2, actions: ["consume"] },
  } as const;
  await using broker = await EmbeddedBroker.start({ dataDir, lockedDown: roles });
  const authentication = new TokenAuthentication(broker.token("superuser"));
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl, authentication });
  expect(await admin.topics.getPermissions("orders")).toEqual({ api: ["produce"] });
});
