import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, type Transaction } from "@pulsewire/client";
import { afterEach, beforeEach, expect, it } from "vitest";
import { receive, texts } from "../../src/suite/receiving.ts";

const topic = "orders";
const notFound = { code: "TRANSACTION_NOT_FOUND" };
let primary: EmbeddedBroker;
let secondary: EmbeddedBroker;
let client: PulsarClient;
let other: PulsarClient;

beforeEach(async () => {
  [primary, secondary] = await Promise.all([EmbeddedBroker.start(), EmbeddedBroker.start()]);
  // Both pick the same coordinator, so their first transactions get the same id.
  client = new PulsarClient({ serviceUrl: primary.serviceUrl }, { random: () => 0 });
  other = new PulsarClient({ serviceUrl: secondary.serviceUrl }, { random: () => 0 });
});

afterEach(async () => {
  await Promise.all([client.close({ drain: false }), other.close({ drain: false })]);
  await Promise.all([primary.close(), secondary.close()]);
});

it.each<[string, (old: Transaction, failOver: () => void) => Promise<void>]>([
  [
    "a commit after the switch",
    (old, failOver) => {
      failOver();
      return expect(old.commit()).rejects.toMatchObject(notFound);
    },
  ],
  [
    "a commit in progress",
    (old, failOver) => {
      const committed = old.commit();
      failOver();
      return expect(committed).rejects.toMatchObject({ code: "TRANSACTION_HAS_OPERATION_FAILED" });
    },
  ],
  [
    "an abort",
    (old, failOver) => {
      failOver();
      return old.abort();
    },
  ],
])("keeps pending messages and %s away from the new cluster's transaction with the same id", async (_, end) => {
  const consumer = await other.subscribe({ topic, subscription: "s" });
  const producer = await client.createProducer({ topic, name: "moving" });
  const [old, unrelated] = [await client.newTransaction(), await other.newTransaction()];
  expect(old.id.toString()).toBe(unrelated.id.toString());
  await (await other.createProducer({ topic })).send({ value: Buffer.from("unrelated") }, { transaction: unrelated });
  await producer.send({ value: Buffer.from("stored") }, { transaction: old });

  const pending = producer.send({ value: Buffer.from("pending") }, { transaction: old });
  await Promise.all([
    expect(pending).rejects.toMatchObject(notFound),
    end(old, () => client.updateServiceUrl(secondary.serviceUrl)),
  ]);

  await client.transaction((transaction) => producer.send({ value: Buffer.from("next") }, { transaction }));
  await unrelated.commit();
  expect(texts(await receive(consumer, 2))).toEqual(["unrelated", "next"]);
});

it("rejects client.transaction() when the cluster changes during the callback", async () => {
  await other.newTransaction();
  await expect(client.transaction(() => client.updateServiceUrl(secondary.serviceUrl))).rejects.toMatchObject(notFound);
});

it("opens a transaction on the new cluster when the switch interrupts newTransaction()", async () => {
  const opening = client.newTransaction();
  client.updateServiceUrl(secondary.serviceUrl);
  await expect((await opening).commit()).resolves.toBeUndefined();
});

it("keeps a transaction open when the service URL stays the same", async () => {
  const transaction = await client.newTransaction();
  client.updateServiceUrl(primary.serviceUrl);
  await expect(transaction.commit()).resolves.toBeUndefined();
});
