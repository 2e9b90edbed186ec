import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { Storage } from "../../src/storage/storage.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest } from "../fixtures/requests.ts";
import { LateStore } from "../storage/ledger-fixture.ts";
import { HeldStorage, publish, TopicFixture } from "./topic-fixture.ts";

function deduplicating(storage?: Storage): TopicFixture {
  const fixture = new TopicFixture({ ...(storage && { storage }) });
  fixture.policies = { deduplicationEnabled: true };
  return fixture;
}

async function attach(fixture: TopicFixture, topic = fixture.open()) {
  const connection = new FakeConnection();
  const producer = await topic.addProducer(producerRequest(connection, { producerName: "dd" }));
  return { topic, connection, producer };
}

describe("deduplication", () => {
  it("confirms a duplicate with position -1:-1 without storing it", async () => {
    const { topic, connection, producer } = await attach(deduplicating());
    for (const id of [5, 6, 5, 3, 7]) publish(producer, id);
    const { ledgerId } = topic.ledger.lastConfirmed;
    expect(connection.answers()).toEqual([
      `5:${ledgerId}:0`,
      `6:${ledgerId}:1`,
      "5:-1:-1",
      "3:-1:-1",
      `7:${ledgerId}:2`,
    ]);
    expect(topic.ledger.entryCount).toBe(3);
  });

  it("forgets the least recently used producer beyond 10,000", async () => {
    const topic = deduplicating().open();
    const send = async (producerName: string, id: number): Promise<boolean> => {
      const stored = topic.ledger.entryCount;
      const producer = await topic.addProducer(producerRequest(new FakeConnection(), { producerName }));
      publish(producer, id);
      producer.close();
      return topic.ledger.entryCount > stored;
    };
    for (let index = 0; index < 10_000; index++) await send(`p${index}`, 1);
    await send("p0", 2);
    expect(await send("p1", 1)).toBe(false);
    await send("one more", 1);
    expect([await send("p0", 2), await send("p2", 1), await send("p1", 1)]).toEqual([false, false, true]);
  });

  it("counts a batch by its highest sequence id", async () => {
    const { connection, producer } = await attach(deduplicating());
    publish(producer, 8, { send: { highestSequenceId: 10, numMessages: 3 }, metadata: { highestSequenceId: 10 } });
    publish(producer, 9);
    publish(producer, 10);
    publish(producer, 11);
    expect(connection.answers().slice(1, 3)).toEqual(["9:-1:-1", "10:-1:-1"]);
    expect(connection.answers()[3]).not.toContain("-1");
  });

  it("accepts a message's chunks under one sequence id", async () => {
    const { topic, connection, producer } = await attach(deduplicating());
    const chunk = (chunkId: number): void =>
      publish(producer, 4, {
        send: { isChunk: true },
        metadata: { uuid: "u", chunkId, numChunksFromMsg: 3, totalChunkMsgSize: 9 },
      });
    for (const id of [0, 1, 2]) chunk(id);
    expect(topic.ledger.entryCount).toBe(3);
    chunk(2);
    expect(connection.answers()[3]).toBe("4:-1:-1");
  });

  it("rejects a duplicate while the original is still pending", async () => {
    const storage = new HeldStorage();
    const { connection, producer } = await attach(deduplicating(storage));
    publish(producer, 1);
    publish(producer, 1);
    storage.release();
    publish(producer, 1);
    storage.release();
    expect(connection.all("SEND_ERROR")).toMatchObject([
      {
        sequenceId: 1,
        error: ServerError.PersistenceError,
        message: expect.stringContaining("Cannot determine whether the message is a duplicate at this time"),
      },
    ]);
    expect(connection.answers()[2]).toBe("1:-1:-1");
  });

  it("accepts a resend after a storage error", async () => {
    const storage = new HeldStorage();
    storage.isHolding = false;
    const { connection, producer } = await attach(deduplicating(storage));
    storage.failWith = new Error("disk");
    publish(producer, 1);
    storage.failWith = undefined;
    publish(producer, 1);
    expect(connection.all("SEND_ERROR")).toHaveLength(1);
    expect(connection.all("SEND_RECEIPT")).toHaveLength(1);
  });

  it("does not treat a resend as a duplicate because a later message overtook it", async () => {
    const storage = new HeldStorage();
    storage.isHolding = false;
    const { topic, connection, producer } = await attach(deduplicating(storage));
    storage.failWith = new Error("disk");
    publish(producer, 1);
    storage.failWith = undefined;
    // Message 2 was in flight when the error arrived, so the client resends both.
    publish(producer, 2);
    for (const id of [1, 2]) publish(producer, id);
    expect(connection.answers().filter((answer) => answer.endsWith(":-1:-1"))).toEqual([]);
    expect(topic.ledger.entryCount).toBe(2);
  });

  it("leaves no state behind when a topic is deleted with pending messages", async () => {
    const storage = new LateStore(new MemoryStorage());
    const fixture = deduplicating(storage);
    const { topic, producer } = await attach(fixture);
    for (let id = 0; id < 1000; id++) publish(producer, id);
    topic.delete(true);
    storage.confirm();
    expect(storage.metadata.list("/topic-state")).toEqual([]);
    expect((await attach(fixture)).producer.lastSequenceId).toBe(-1);
  });

  it("returns a producer's last sequence id after a reconnect, crash or unload", async () => {
    const fixture = deduplicating();
    const { topic, producer } = await attach(fixture);
    expect(producer.lastSequenceId).toBe(-1);
    publish(producer, 7);
    publish(producer, (2n ** 60n) as unknown as number);
    producer.close();
    expect((await attach(fixture, topic)).producer.lastSequenceId).toBe(2n ** 60n);
    // Reopen without a snapshot, as after a crash.
    expect((await attach(fixture)).producer.lastSequenceId).toBe(2n ** 60n);
    await topic.unload();
    expect((await attach(fixture)).producer.lastSequenceId).toBe(2n ** 60n);
  });

  it("discards its state when disabled", async () => {
    const fixture = deduplicating();
    const { topic, connection, producer } = await attach(fixture);
    publish(producer, 7);
    fixture.policies = { deduplicationEnabled: false };
    topic.onPoliciesChanged();
    publish(producer, 7);
    expect(connection.answers()[1]).not.toContain("-1");
    expect(topic.stats()["deduplicationStatus"]).toBe("Disabled");
  });

  it("stores duplicates when disabled", async () => {
    const { connection, producer } = await attach(new TopicFixture());
    publish(producer, 1);
    publish(producer, 1);
    expect(connection.answers()[1]).not.toContain("-1");
    expect(producer.lastSequenceId).toBe(-1);
  });
});
