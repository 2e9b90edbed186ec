import { type SchemaInfo, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { PersistentTopic } from "../../src/topic/persistent-topic.ts";
import type { AttachedProducer, ProducerRequest } from "../../src/topic/topic.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest } from "../fixtures/requests.ts";
import { publish, TopicFixture } from "./topic-fixture.ts";

const BROKER = "org.apache.pulsar.broker.service.BrokerServiceException";

function adder(topic: PersistentTopic) {
  return (over: Partial<ProducerRequest> = {}, connection = new FakeConnection()): Promise<AttachedProducer> =>
    topic.addProducer(producerRequest(connection, over));
}

describe("producer names", () => {
  it("combine cluster, start count and a counter to stay unique across restarts", async () => {
    const fixture = new TopicFixture();
    const add = adder(fixture.open());
    expect([(await add()).producerName, (await add()).producerName]).toEqual(["standalone-0-0", "standalone-0-1"]);
    const { storage } = fixture.core;
    const reopened = { ...storage, metadata: storage.metadata, ledgers: storage.ledgers, maxBytes: storage.maxBytes };
    Object.defineProperty(reopened, "usedBytes", { get: () => storage.usedBytes });
    const restarted = new TopicFixture({ storage: reopened, name: "persistent://public/default/u" });
    expect((await adder(restarted.open())()).producerName).toBe("standalone-1-0");
  });

  it("stay with a producer that answers a ping", async () => {
    const topic = new TopicFixture().open();
    const holder = new FakeConnection();
    await adder(topic)({ producerName: "n" }, holder);
    await expect(adder(topic)({ producerName: "n", epoch: 5 })).rejects.toMatchObject({
      serverError: ServerError.ProducerBusy,
      message: `${BROKER}$NamingException: Producer with name 'n' is already connected to topic 'persistent://public/default/t'`,
    });
    expect(holder.pings).toBe(1);
    expect(topic.producers).toHaveLength(1);
  });

  it("are taken over from an unresponsive connection", async () => {
    const topic = new TopicFixture().open();
    const stale = new FakeConnection();
    await adder(topic)({ producerName: "n" }, stale);
    stale.isAlive = false;
    const fresh = await adder(topic)({ producerName: "n" });
    expect(topic.producers).toEqual([fresh]);
  });

  it("are taken over by a higher epoch with the same connection and producer id", async () => {
    const topic = new TopicFixture().open();
    const connection = new FakeConnection();
    await adder(topic)({ producerName: "n", producerId: 1, epoch: 0 }, connection);
    const successor = await adder(topic)({ producerName: "n", producerId: 1, epoch: 1 }, connection);
    expect(topic.producers).toEqual([successor]);
    await expect(adder(topic)({ producerName: "n", producerId: 1, epoch: 1 }, connection)).rejects.toMatchObject({
      serverError: ServerError.ProducerBusy,
    });
    publish(successor, 0);
    expect(connection.all("SEND_RECEIPT")).toHaveLength(1);
  });
});

describe("access modes", () => {
  it("allow one exclusive producer at a time and increment the epoch", async () => {
    const topic = new TopicFixture().open();
    const add = adder(topic);
    const holder = await add({ accessMode: "Exclusive", producerName: "x" });
    expect(holder.topicEpoch).toBe(0);
    await expect(add({ accessMode: "Exclusive" })).rejects.toMatchObject({
      serverError: ServerError.ProducerFenced,
      message: `${BROKER}$ProducerFencedException: Topic has an existing exclusive producer: x`,
    });
    await expect(add()).rejects.toMatchObject({
      serverError: ServerError.ProducerBusy,
      message: `${BROKER}$ProducerBusyException: Topic has an existing exclusive producer: x`,
    });
    holder.close();
    expect((await add({ accessMode: "Exclusive" })).topicEpoch).toBe(1);
  });

  it("reject an exclusive producer while shared ones are attached", async () => {
    const add = adder(new TopicFixture().open());
    await add();
    await expect(add({ accessMode: "Exclusive" })).rejects.toMatchObject({ serverError: ServerError.ProducerFenced });
  });

  it("promote a waiting producer before confirming the holder's close", async () => {
    const topic = new TopicFixture().open();
    const events: string[] = [];
    const holder = await adder(topic)({ accessMode: "Exclusive" });
    const waiting = await adder(topic)({
      accessMode: "WaitForExclusive",
      onReady: (epoch) => events.push(`ready ${epoch}`),
    });
    expect([waiting.isReady, topic.producers.length, topic.stats()["waitingPublishers"]]).toEqual([false, 1, 1]);
    holder.close(() => events.push("closed"));
    expect(events).toEqual(["ready 1", "closed"]);
    expect(topic.producers).toEqual([waiting]);
  });

  it("promote a waiting producer when the last shared one closes", async () => {
    const topic = new TopicFixture().open();
    const shared = [await adder(topic)(), await adder(topic)()];
    const waiting = await adder(topic)({ accessMode: "WaitForExclusive" });
    shared[0]?.close();
    expect(waiting.isReady).toBe(false);
    shared[1]?.close();
    expect(waiting.isReady).toBe(true);
  });

  it("forget a waiting producer that is closed", async () => {
    const topic = new TopicFixture().open();
    const holder = await adder(topic)({ accessMode: "Exclusive" });
    const waiting = await adder(topic)({ accessMode: "WaitForExclusive" });
    waiting.close();
    holder.close();
    expect(topic.producers).toEqual([]);
  });

  it("fence other producers silently and disconnect them on their next SEND", async () => {
    const topic = new TopicFixture().open();
    const old = new FakeConnection();
    const fenced = await adder(topic)({}, old);
    const winner = await adder(topic)({ accessMode: "ExclusiveWithFencing" });
    expect(old.commands).toEqual([]);
    expect(topic.producers).toEqual([winner]);
    publish(fenced, 0);
    expect(old.closeReason).toMatch(/fenced/);
  });

  it("reject waiting producers on fencing", async () => {
    const topic = new TopicFixture().open();
    const refusals: string[] = [];
    await adder(topic)({ accessMode: "Exclusive" });
    await adder(topic)({ accessMode: "WaitForExclusive", onRefused: ({ message }) => refusals.push(message) });
    await adder(topic)({ accessMode: "ExclusiveWithFencing" });
    expect(refusals).toEqual([`${BROKER}$ProducerFencedException: Fenced out`]);
    expect(topic.stats()["waitingPublishers"]).toBe(0);
  });

  it("reject a stale topic epoch", async () => {
    const add = adder(new TopicFixture().open());
    (await add({ accessMode: "Exclusive" })).close();
    (await add({ accessMode: "Exclusive" })).close();
    await expect(add({ accessMode: "Exclusive", topicEpoch: 0 })).rejects.toMatchObject({
      serverError: ServerError.ProducerFenced,
      message: `${BROKER}$ProducerFencedException: Topic epoch has already moved. Current epoch: 1, Producer epoch: 0`,
    });
    expect((await add({ accessMode: "Exclusive", topicEpoch: 1 })).topicEpoch).toBe(1);
  });

  it("keep the topic epoch across a reload", async () => {
    const fixture = new TopicFixture();
    const topic = fixture.open();
    await adder(topic)({ accessMode: "Exclusive" });
    await topic.unload();
    expect((await adder(fixture.open())({ accessMode: "Exclusive" })).topicEpoch).toBe(1);
  });
});

describe("adding a producer", () => {
  it("fails at the policy limit", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { maxProducersPerTopic: 1 };
    const add = adder(fixture.open());
    const first = await add();
    await expect(add()).rejects.toMatchObject({
      serverError: ServerError.ProducerBusy,
      message: "Topic 'persistent://public/default/t' reached max producers limit",
    });
    first.close();
    await add();
  });

  it("enforces encryptionRequired", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { encryptionRequired: true };
    const add = adder(fixture.open());
    await expect(add()).rejects.toMatchObject({ serverError: ServerError.MetadataError });
    await add({ isEncrypted: true });
  });

  it("registers its schema under the partitioned topic's name and policies", async () => {
    const fixture = new TopicFixture({ name: "persistent://public/default/t-partition-1" });
    fixture.policies = { isAllowAutoUpdateSchema: false, schemaCompatibilityStrategy: "BACKWARD" };
    const schema: SchemaInfo = { name: "s", type: "STRING", schemaData: new Uint8Array(0), properties: {} };
    const producer = await adder(fixture.open())({ schema });
    expect(fixture.schemaCalls).toEqual(["add persistent://public/default/t BACKWARD false"]);
    expect(producer.schemaVersion?.toString("hex")).toBe("0000000000000003");
  });

  it("needs no schema unless validation is enforced", async () => {
    const fixture = new TopicFixture();
    fixture.hasSchema = true;
    const topic = fixture.open();
    expect((await adder(topic)()).schemaVersion).toEqual(Buffer.alloc(0));
    fixture.policies = { schemaValidationEnforced: true };
    topic.onPoliciesChanged();
    await expect(adder(topic)()).rejects.toMatchObject({ serverError: ServerError.IncompatibleSchema });
  });

  it("creates the initial subscription at the beginning of the topic", async () => {
    const topic = new TopicFixture().open();
    publish(await adder(topic)(), 0);
    await adder(topic)({ initialSubscriptionName: "dlq" });
    expect(topic.subscriptions.get("dlq")?.backlog).toBe(1);
  });
});

describe("statistics", () => {
  it("report producers, counters and rates over the last interval", async () => {
    const fixture = new TopicFixture();
    const topic = fixture.open();
    const producer = await adder(topic)({ producerName: "p", metadata: { k: "v" } });
    for (let id = 0; id < 10; id++) publish(producer, id);
    fixture.clock.advance(5000);
    topic.runMaintenance();
    const stats = topic.stats();
    expect(stats).toMatchObject({
      msgInCounter: 10,
      msgRateIn: 2,
      deduplicationStatus: "Disabled",
      waitingPublishers: 0,
    });
    expect(stats["publishers"]).toMatchObject([
      { producerName: "p", accessMode: "Shared", msgRateIn: 2, metadata: { k: "v" }, clientVersion: "test" },
    ]);
    const { ledgerId } = topic.ledger.lastConfirmed;
    expect(topic.internalStats()).toMatchObject({
      state: "LedgerOpened",
      numberOfEntries: 10,
      lastConfirmedEntry: `${ledgerId}:9`,
      ledgers: [{ ledgerId, entries: 0 }],
      currentLedgerEntries: 10,
      cursors: {},
    });
  });
});
