// @module-tag long
// The changelog's steps for message ids, with the last release's real client. Each deploy redelivers the whole backlog.
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { EmbeddedBroker } from "@pulsewire/broker";
import * as current from "@pulsewire/client";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { buildRelease } from "../../src/run/build-release.ts";
import { LAST_RELEASE } from "../../src/run/last-release.ts";

type Release = typeof current;
type Step = Pick<current.ClientSettings, "geoReplication"> & Pick<current.ProducerOptions, "name">;

const topic = "orders";
let older: Release;

beforeAll(async () => {
  const root = buildRelease(LAST_RELEASE.commit, ["protocol", "client"]);
  older = await import(pathToFileURL(join(root, "packages/client/dist/esm/index.js")).href);
}, 300_000);

async function openShop() {
  const broker = await EmbeddedBroker.start();
  onTestFinished(() => broker.close());
  const { serviceUrl } = broker;
  const bills = new Map<string, string | null>();
  const orders: string[] = [];
  let backlog = 0;

  async function publish({ PulsarClient, Schema }: Release, { geoReplication, name }: Step = {}): Promise<void> {
    await using client = new PulsarClient({ serviceUrl, geoReplication });
    const producer = await client.createProducer({ topic, name, schema: Schema.string });
    const next = () => ({ value: `order ${orders.push(`order ${orders.length + 1}`)}` });
    await producer.send(next());
    await producer.sendMany([next(), next()]);
    backlog += 3;
  }

  /** Bills the backlog. Then it stops before its acknowledgements, acknowledges, or fails each order for a retry. */
  async function consume({ PulsarClient, Schema, identityOf }: Release, end: "crash" | "acknowledge" | "retry") {
    await using client = new PulsarClient({ serviceUrl });
    const consumer = await client.subscribe({
      topic,
      schema: Schema.string,
      subscription: "billing",
      subscriptionType: "Shared",
      retryEnable: true,
      ackReceiptEnabled: true,
    });
    const messages = [];
    while (messages.length < backlog) messages.push(await consumer.receive());
    for (const message of messages) {
      bills.set(identityOf(message), message.value);
      if (end === "acknowledge") await consumer.acknowledge(message);
      else if (end === "retry") await consumer.reconsumeLater(message, 0);
    }
    if (end === "acknowledge") backlog = 0;
  }

  await consume(older, "crash");
  return {
    publish,
    consume,
    orders,
    billed: () => [...bills.values()].sort((a, b) => orders.indexOf(a ?? "") - orders.indexOf(b ?? "")),
  };
}

it("bills each order once if the consumers upgrade first", async () => {
  const { publish, consume, orders, billed } = await openShop();
  await publish(older);
  await consume(older, "crash");
  await consume(current, "crash");
  await publish(current);
  await consume(current, "crash");
  await consume(current, "acknowledge");
  expect(billed()).toEqual(orders);
});

it.each<[string, () => Step]>([
  ["geoReplication", () => ({ geoReplication: "independent" })],
  ["a producer name", () => ({ name: randomUUID() })],
])("bills each order once if a service that also publishes upgrades with %s", async (_, step) => {
  const { publish, consume, orders, billed } = await openShop();
  await publish(older);
  await publish(current, step());
  for (const instance of [current, older, current]) await consume(instance, "crash");
  await publish(current);
  await consume(current, "acknowledge");
  expect(billed()).toEqual(orders);
});

it.each<[string, () => [Release, Step]]>([
  ["roll back", () => [older, {}]],
  ["set geoReplication", () => [current, { geoReplication: "independent" }]],
  ["set a name", () => [current, { name: randomUUID() }]],
])(
  "bills each order once in a rollback, if the publishers %s and their earlier orders leave first",
  async (_, step) => {
    const { publish, consume, orders, billed } = await openShop();
    await publish(current);
    // Retries may stay, because they store their id.
    await consume(current, "retry");
    await publish(...step());
    await consume(current, "crash");
    await consume(older, "acknowledge");
    expect(billed()).toEqual(orders);
  },
);

it("needs those steps, because the last release computes another id for a new message", async () => {
  const { publish, consume, orders, billed } = await openShop();
  await publish(current);
  await consume(older, "crash");
  await consume(current, "acknowledge");
  expect(billed()).toHaveLength(2 * orders.length);
});
