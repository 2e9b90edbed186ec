// Allow-lists and grants name a WebSocket consumer's dead letter topics, so these names must not change.
import { once } from "node:events";
import { createServer, get, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { BasicAuthentication, PulsarClient } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import { WebSocketGateway } from "@pulsewire/gateway";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { describe, expect, it, onTestFinished, vi } from "vitest";

const logger = { debug() {}, info() {}, warn() {}, error() {} };
const full = (name: string): string => `persistent://public/default/${name}`;
const PARTITIONS = ["p-partition-0-s-DLQ", "p-partition-1-s-DLQ"];
const CONSUMER = "consumer/persistent/public/default";
const billing = { Authorization: `Basic ${btoa("billing:secret")}` };

/** Starts a broker whose topic `p` has two partitions, and an HTTP server for a gateway. */
async function setUp() {
  const broker = await EmbeddedBroker.start({
    authentication: { basic: { users: { admin: "secret", billing: "secret" } } },
    authorization: { superUserRoles: ["admin"] },
    logger,
  });
  onTestFinished(() => broker.close());
  broker.createPartitionedTopic("p", 2);
  const authentication = new BasicAuthentication({ userId: "admin", password: "secret" });
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, authentication, logger });
  onTestFinished(() => client.close());
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  /** Fails a message on each partition, and waits for it in that partition's dead letter topic. */
  const expectDeadLetters = async (serviceUrl: string, selection: { topic: string } | { topics: string[] }) => {
    await using remote = new PulsarWebSocketClient({ serviceUrl, headers: billing, logger });
    const consumer = await remote.subscribe({
      ...selection,
      subscription: "s",
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 1,
      deadLetterPolicy: { maxRedeliverCount: 1 },
    });
    void (async () => {
      for await (const message of consumer) consumer.negativeAcknowledge(message);
    })();
    await Promise.all(
      PARTITIONS.map(async (topic, index) => {
        const audit = await client.subscribe({ topic, subscription: "audit" });
        await (await client.createProducer({ topic: `p-partition-${index}` })).send({ value: Buffer.from(topic) });
        expect(String((await audit.receive()).value)).toBe(topic);
      }),
    );
  };
  return { broker, client, authentication, server, url, expectDeadLetters };
}

async function setUpExpress(allowed: readonly string[]) {
  const setup = await setUp();
  const pulsar = createPulsar({ client: setup.client, logger });
  onTestFinished(() => pulsar.close());
  const authorize = vi.fn((_: unknown, { topics }: { topics: readonly string[] }) =>
    topics.every((topic) => allowed.map(full).includes(topic)),
  );
  pulsar.websocket({ allowTopics: "any", authorize }).attach(setup.server);
  return { ...setup, authorize };
}

async function handshake(url: string, path: string): Promise<number | undefined> {
  const headers = {
    ...billing,
    Connection: "Upgrade",
    Upgrade: "websocket",
    "Sec-WebSocket-Version": "13",
    "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==",
  };
  const request = get(`${url}/ws/v2/${path}`, { headers });
  const [response] = (await Promise.race([once(request, "response"), once(request, "upgrade")])) as [IncomingMessage];
  response.socket.destroy();
  return response.statusCode;
}

describe("Express", () => {
  it.each([
    [{ topic: "p" }, ["p", "p-s-DLQ"]],
    [{ topics: ["t", "p"] }, ["t", "t-s-DLQ", "p", "p-s-DLQ"]],
  ])(
    "lets a default dead letter topic cover its partitions for %j, and authorizes once",
    async (selection, allowed) => {
      const { url, authorize, expectDeadLetters } = await setUpExpress(allowed);
      await expectDeadLetters(url, selection);
      expect(authorize).toHaveBeenCalledOnce();
    },
  );

  it("accepts a partition's dead letter topic for a consumer of that partition only", async () => {
    const { url } = await setUpExpress(["p", "p-partition-1-s-DLQ"]);
    expect(await handshake(url, `${CONSUMER}/p-partition-1/s?maxRedeliverCount=1`)).toBe(101);
    expect(await handshake(url, `${CONSUMER}/p/s?maxRedeliverCount=1`)).toBe(403);
  });

  it("extends the permission for a dead letter topic to no other use", async () => {
    const { url, broker } = await setUpExpress(["p", "p-s-DLQ"]);
    for (const path of [
      `${CONSUMER}/p/other?maxRedeliverCount=1`,
      `${CONSUMER}/p/s?maxRedeliverCount=1&deadLetterTopic=p-partition-0-s-DLQ`,
      `${CONSUMER}/p-partition-0-s-DLQ/s`,
      "producer/persistent/public/default/p-partition-0-s-DLQ",
      "reader/persistent/public/default/p-partition-0-s-DLQ",
    ]) {
      expect(await handshake(url, path), path).toBe(403);
    }
    expect(broker.topics.list().filter((name) => name.endsWith("-DLQ"))).toEqual([]);
  });
});

it("calls the gateway's authorize once for a consumer with dead letter topics", async () => {
  const { client, server, url, expectDeadLetters } = await setUp();
  const authorize = vi.fn(() => undefined);
  await using gateway = new WebSocketGateway({ client, allowTopics: "any", authorize, logger });
  server.on("upgrade", (request, socket, head) => gateway.handleUpgrade(request, socket, head));
  await expectDeadLetters(url, { topic: "p" });
  expect(authorize).toHaveBeenCalledOnce();
});

it("accepts the embedded broker's grants on a topic and its partitions' dead letter topics", async () => {
  const { broker, authentication, expectDeadLetters } = await setUp();
  const url = broker.webServiceUrl;
  await using admin = new PulsarAdmin({ serviceUrl: url, authentication });
  await admin.topics.grantPermission("p", "billing", ["consume"]);
  // As in Apache Pulsar, a dead letter topic needs its grant only when it is published to.
  expect(await handshake(url, `${CONSUMER}/p/other?maxRedeliverCount=1`)).toBe(101);
  for (const topic of PARTITIONS) {
    await admin.topics.createNonPartitionedTopic(topic);
    expect(await handshake(url, `producer/persistent/public/default/${topic}`)).toBe(403);
    await admin.topics.grantPermission(topic, "billing", ["produce", "consume"]);
  }
  await expectDeadLetters(url, { topic: "p" });
});
