import { MarkerType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import type { PersistentTopic } from "../../src/topic/persistent-topic.ts";
import type { AttachedProducer } from "../../src/topic/topic.ts";
import { TopicDocuments } from "../../src/topic/topic-documents.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest } from "../fixtures/requests.ts";
import { HeldStorage, publish, TopicFixture } from "./topic-fixture.ts";

const TXN = { mostBits: 0, leastBits: 7 };
const IDS = { txnidMostBits: 0, txnidLeastBits: 7 };

async function attach(fixture: TopicFixture, topic = fixture.open()) {
  fixture.openTransactions.add("(0,7)");
  const connection = new FakeConnection();
  const producer = await topic.addProducer(producerRequest(connection));
  return { topic, connection, producer };
}

function publishInTxn(producer: AttachedProducer, sequenceId: number): void {
  publish(producer, sequenceId, { send: IDS, metadata: IDS });
}

function readable(topic: PersistentTopic): number {
  return topic.maxReadPosition.entryId;
}

describe("transactions on a topic", () => {
  it("hold readers back at the first message of the oldest open one", async () => {
    const { topic, producer } = await attach(new TopicFixture());
    publish(producer, 0);
    publishInTxn(producer, 1);
    publish(producer, 2);
    expect(readable(topic)).toBe(0);
    expect(topic.lastMessage()?.position.entryId).toBe(0);
    await topic.endTransaction(TXN, "commit");
    expect(readable(topic)).toBe(3);
    const marker = topic.ledger.read(topic.ledger.lastConfirmed);
    expect(marker?.metadata).toMatchObject({ markerType: MarkerType.TXN_COMMIT, ...IDS });
    expect(topic.lastMessage()?.position.entryId).toBe(2);
  });

  it("block reads from a message whose write was delayed", async () => {
    const storage = new HeldStorage();
    const { topic, producer } = await attach(new TopicFixture({ storage }));
    publish(producer, 0);
    publishInTxn(producer, 1);
    publish(producer, 2);
    storage.release();
    expect(readable(topic)).toBe(0);
  });

  it("leave no last message behind when they are aborted", async () => {
    const { topic, producer } = await attach(new TopicFixture());
    publishInTxn(producer, 0);
    await topic.endTransaction(TXN, "abort");
    expect(topic.lastMessage()).toBeUndefined();
    publish(producer, 1, { metadata: { numMessagesInBatch: 3 } });
    expect(topic.lastMessage()).toMatchObject({ batchIndex: 2 });
  });

  it("are counted in the topic's stats", async () => {
    const { topic, producer } = await attach(new TopicFixture());
    publishInTxn(producer, 0);
    expect(topic.stats()).toMatchObject({ ongoingTxnCount: 1, committedTxnCount: 0, abortedTxnCount: 0 });
    await topic.endTransaction(TXN, "commit");
    expect(topic.stats()).toMatchObject({ ongoingTxnCount: 0, committedTxnCount: 1, abortedTxnCount: 0 });
  });

  it("accept messages only while open", async () => {
    const fixture = new TopicFixture();
    const { connection, producer } = await attach(fixture);
    fixture.openTransactions.clear();
    publishInTxn(producer, 0);
    expect(connection.all("SEND_ERROR")).toMatchObject([{ error: ServerError.NotAllowedError }]);
  });

  it("reject a message that was throttled until after they ended", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { publishMaxMessageRate: { publishThrottlingRateInMsg: 1, publishThrottlingRateInByte: -1 } };
    const { topic, connection, producer } = await attach(fixture);
    publish(producer, 0);
    publishInTxn(producer, 1);
    fixture.openTransactions.clear();
    await topic.endTransaction(TXN, "abort");
    fixture.clock.advance(5000);
    expect(connection.all("SEND_ERROR")).toMatchObject([{ sequenceId: 1, error: ServerError.NotAllowedError }]);
    publish(producer, 2);
    expect(readable(topic)).toBe(2);
  });

  it("are restored after a reload", async () => {
    const fixture = new TopicFixture();
    const { topic, producer } = await attach(fixture);
    publishInTxn(producer, 0);
    await topic.endTransaction(TXN, "abort");
    fixture.openTransactions.add("(0,8)");
    const ids = { txnidMostBits: 0, txnidLeastBits: 8 };
    publish(producer, 1, { send: ids, metadata: ids });
    await topic.unload();
    const reloaded = fixture.open();
    expect(reloaded.transactionBuffer.isAborted(TXN)).toBe(true);
    expect(reloaded.transactionBuffer.isOpen({ mostBits: 0, leastBits: 8 })).toBe(true);
    expect(readable(reloaded)).toBe(1);
  });

  it("count as aborted after a reload if the coordinator does not know them", async () => {
    const fixture = new TopicFixture();
    const { topic, producer } = await attach(fixture);
    publishInTxn(producer, 0);
    publish(producer, 1);
    await topic.unload();
    fixture.openTransactions.clear();
    const reloaded = fixture.open();
    expect(reloaded.transactionBuffer.isAborted(TXN)).toBe(true);
    expect(readable(reloaded)).toBe(1);
  });

  it("use the command's transaction id when the metadata differs", async () => {
    const { topic, producer } = await attach(new TopicFixture());
    publish(producer, 0, { metadata: IDS });
    expect(readable(topic)).toBe(0);
    publish(producer, 1, { send: IDS });
    expect(readable(topic)).toBe(0);
    await topic.endTransaction(TXN, "commit");
    expect(readable(topic)).toBe(2);
  });
});

describe("loading a topic that had transactions", () => {
  async function withAbortedTransaction(before: number, after: number) {
    const fixture = new TopicFixture();
    const { topic, producer } = await attach(fixture);
    for (let id = 0; id < before; id++) publish(producer, id);
    publishInTxn(producer, before);
    await topic.endTransaction(TXN, "abort");
    for (let id = 1; id <= after; id++) publish(producer, before + id);
    return { fixture, topic };
  }

  /** Loads the topic, checks its transaction state and returns the number of entries read. */
  function load(fixture: TopicFixture): number {
    const read = vi.spyOn(fixture.core.storage.ledgers, "read").mockClear();
    const topic = fixture.open();
    const reads = read.mock.calls.length;
    expect(topic.transactionBuffer.isAborted(TXN)).toBe(true);
    expect(topic.stats()).toMatchObject({ ongoingTxnCount: 0, abortedTxnCount: 1 });
    return reads;
  }

  it("replays nothing after an unload", async () => {
    const { fixture, topic } = await withAbortedTransaction(10, 2500);
    await topic.unload();
    // The entry index reads the last entry.
    expect(load(fixture)).toBeLessThanOrEqual(1);
  });

  it.each([
    [2500, 0],
    [0, 2500],
  ])("replays only the tail after a crash (%i entries before, %i after)", async (before, after) => {
    const { fixture } = await withAbortedTransaction(before, after);
    expect(load(fixture)).toBeLessThan(1000);
  });

  it("replays data without a snapshot only once", async () => {
    const { fixture, topic } = await withAbortedTransaction(10, 10);
    await topic.unload();
    new TopicDocuments(() => fixture.core.storage.metadata, fixture.name).put("transactions", true);
    expect(load(fixture)).toBeGreaterThan(20);
    expect(load(fixture)).toBeLessThanOrEqual(1);
  });

  it.each([false, true])("applies a commit that followed the snapshot (trimmed: %s)", async (isTrimmed) => {
    const fixture = new TopicFixture({ config: { maxEntriesPerLedger: 2, minLedgerRolloverMs: 0 } });
    const { topic, producer } = await attach(fixture);
    topic.createSubscription("s", "earliest");
    publishInTxn(producer, 0);
    topic.runMaintenance();
    await topic.endTransaction(TXN, "commit");
    publish(producer, 1);
    if (isTrimmed) topic.ledger.trim(topic.ledger.lastConfirmed, () => true);
    const { transactionBuffer, ledger } = fixture.open();
    expect(ledger.entryCount).toBe(isTrimmed ? 1 : 3);
    expect([transactionBuffer.isOpen(TXN), transactionBuffer.isAborted(TXN)]).toEqual([false, false]);
  });

  it("ignores a transaction whose first entry was never stored", async () => {
    const storage = new HeldStorage();
    const fixture = new TopicFixture({ storage });
    const { topic, producer } = await attach(fixture);
    publish(producer, 0);
    publishInTxn(producer, 1);
    storage.release(1);
    topic.runMaintenance();
    expect(fixture.open().transactionBuffer.isOpen(TXN)).toBe(false);
  });
});
