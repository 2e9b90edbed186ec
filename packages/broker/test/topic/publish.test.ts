import { decodeBrokerEntryMetadata, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { BrokerError } from "../../src/errors.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import { encodePayloadPart } from "../../src/topic/payload-part-encoder.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest } from "../fixtures/requests.ts";
import { HeldStorage, publish, TopicFixture } from "./topic-fixture.ts";

async function attached(fixture = new TopicFixture(), name?: string) {
  const topic = fixture.open();
  const connection = new FakeConnection();
  const producer = await topic.addProducer(producerRequest(connection, { producerName: name }));
  return { fixture, topic, connection, producer };
}

describe("publishing to a persistent topic", () => {
  it("answers each SEND with the position of its entry, in order", async () => {
    const { topic, connection, producer } = await attached();
    for (const id of [0, 1, 2]) publish(producer, id);
    const { ledgerId } = topic.ledger.lastConfirmed;
    expect(connection.answers()).toEqual([`0:${ledgerId}:0`, `1:${ledgerId}:1`, `2:${ledgerId}:2`]);
    expect(topic.ledger.read({ ledgerId, entryId: 1 })?.metadata.sequenceId).toBe(1);
  });

  it("echoes the highest sequence id only when it is valid", async () => {
    const { connection, producer } = await attached();
    publish(producer, 0, { send: { highestSequenceId: 4, numMessages: 5 } });
    publish(producer, 9, { send: { highestSequenceId: 5 } });
    publish(producer, 10);
    expect(connection.all("SEND_RECEIPT").map(({ highestSequenceId }) => highestSequenceId)).toEqual([4, -1, -1]);
  });

  it("sends an error ahead of receipts that are waiting for storage", async () => {
    const storage = new HeldStorage();
    const { connection, producer } = await attached(new TopicFixture({ storage }));
    publish(producer, 0);
    publish(producer, 1, { send: { messageId: { ledgerId: 1, entryId: 1 } } });
    publish(producer, 2);
    expect(connection.answers().map((text) => text.slice(0, 2))).toEqual(["1!"]);
    storage.release();
    expect(connection.answers().map((text) => text.slice(0, 2))).toEqual(["1!", "0:", "2:"]);
    expect(connection.all("SEND_ERROR")[0]).toMatchObject({ error: ServerError.NotAllowedError });
  });

  it("rejects a wrong checksum and accepts an entry without one", async () => {
    const { connection, producer } = await attached();
    const metadata = { producerName: "p", sequenceId: 0, publishTime: 1 };
    const bytes = encodePayloadPart(metadata, Buffer.from("x"));
    const damaged = Buffer.from(bytes);
    damaged[2] = (damaged[2] ?? 0) ^ 0xff;
    producer.publish({ producerId: producer.producerId, sequenceId: 0 }, damaged);
    producer.publish({ producerId: producer.producerId, sequenceId: 1 }, bytes.subarray(6));
    expect(connection.all("SEND_ERROR")[0]).toMatchObject({
      sequenceId: 0,
      error: ServerError.ChecksumError,
      message: "Checksum failed on the broker",
    });
    expect(connection.all("SEND_RECEIPT")).toHaveLength(1);
  });

  it("closes the connection on a malformed message", async () => {
    const { connection, producer, topic } = await attached();
    producer.publish({ producerId: producer.producerId, sequenceId: 0 }, Buffer.from([0, 0, 0, 9, 1]));
    expect(connection.closeReason).toMatch(/malformed SEND/);
    expect(topic.ledger.entryCount).toBe(0);
  });

  it("reports a storage error and recovers", async () => {
    const storage = new HeldStorage();
    storage.isHolding = false;
    const { connection, producer } = await attached(new TopicFixture({ storage }));
    storage.failWith = new BrokerError("STORAGE_FULL", "all of 10 bytes are used");
    publish(producer, 0);
    storage.failWith = undefined;
    publish(producer, 0);
    expect(connection.all("SEND_ERROR")[0]).toMatchObject({
      error: ServerError.PersistenceError,
      message: "all of 10 bytes are used",
    });
    expect(connection.all("SEND_RECEIPT")).toHaveLength(1);
  });

  it("rejects later messages until a failed one is resent", async () => {
    const storage = new HeldStorage();
    storage.isHolding = false;
    const { topic, connection, producer } = await attached(new TopicFixture({ storage }));
    const fail = (id: number): void => {
      storage.failWith = new Error("disk");
      publish(producer, id);
      storage.failWith = undefined;
    };
    fail(0);
    publish(producer, 1);
    publish(producer, 0, { metadata: { chunkId: 1, numChunksFromMsg: 2 } });
    expect(connection.answers()).toEqual([0, 1, 0].map((id) => `${id}!${ServerError.PersistenceError}`));
    expect(topic.ledger.entryCount).toBe(0);
    for (const id of [0, 1]) publish(producer, id);
    fail(2);
    // The client has abandoned message 2 and reattached.
    producer.onRequestRepeated();
    publish(producer, 3);
    expect(connection.all("SEND_RECEIPT").map(({ sequenceId }) => sequenceId)).toEqual([0, 1, 3]);
  });

  it("enforces the size and encryption policies", async () => {
    const { fixture, topic, connection } = await attached();
    fixture.policies = { maxMessageSize: 200, encryptionRequired: true };
    topic.onPoliciesChanged();
    expect(connection.all("CLOSE_PRODUCER")).toHaveLength(1);
    const producer = await topic.addProducer({ ...producerRequest(connection), isEncrypted: true });
    publish(producer, 0);
    const encryptionKeys = [{ key: "k", value: Buffer.from("v") }];
    publish(producer, 1, { payload: "x".repeat(300), metadata: { encryptionKeys } });
    publish(producer, 2, { metadata: { encryptionKeys } });
    const errors = connection.all("SEND_ERROR");
    expect(errors.map(({ error, message }) => [error, message])).toEqual([
      [ServerError.MetadataError, "Messages must be encrypted"],
      [ServerError.NotAllowedError, "Exceed maximum message size"],
    ]);
    expect(connection.all("SEND_RECEIPT")).toHaveLength(1);
  });

  it("counts messages in the broker entry index, across a reload", async () => {
    const { fixture, topic, producer } = await attached();
    publish(producer, 0, { send: { numMessages: 10 } });
    publish(producer, 10);
    const indexOf = (entryId: number, of = topic): number => {
      const bytes = of.ledger.read({ ledgerId: of.ledger.lastConfirmed.ledgerId, entryId })?.brokerEntryMetadata;
      if (bytes === undefined) throw new Error("no broker entry metadata");
      const { index, brokerTimestamp } = decodeBrokerEntryMetadata(bytes, 0, bytes.length);
      expect(brokerTimestamp).toBe(fixture.clock.now());
      return Number(index);
    };
    expect([indexOf(0), indexOf(1)]).toEqual([9, 10]);
    await topic.unload();
    const reloaded = fixture.open();
    const again = await reloaded.addProducer(producerRequest(new FakeConnection()));
    publish(again, 0);
    expect(indexOf(0, reloaded)).toBe(11);
  });

  it("omits broker entry metadata when disabled", async () => {
    const { topic, producer } = await attached(new TopicFixture({ config: { brokerEntryMetadataEnabled: false } }));
    publish(producer, 0);
    expect(topic.ledger.read(topic.ledger.lastConfirmed)?.brokerEntryMetadata).toBeUndefined();
  });

  it("throttles to the publish rate and preserves order", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { publishMaxMessageRate: { publishThrottlingRateInMsg: 2, publishThrottlingRateInByte: -1 } };
    const { connection, producer } = await attached(fixture);
    for (const id of [0, 1, 2, 3]) publish(producer, id);
    expect(connection.answers()).toHaveLength(2);
    fixture.clock.advance(2000);
    expect(connection.all("SEND_RECEIPT").map(({ sequenceId }) => sequenceId)).toEqual([0, 1, 2, 3]);
  });

  it("confirms a close only after all receipts", async () => {
    const storage = new HeldStorage();
    const { topic, connection, producer } = await attached(new TopicFixture({ storage }));
    publish(producer, 0);
    let isAnswered = false;
    producer.close(() => {
      isAnswered = true;
    });
    expect([isAnswered, topic.producers.length]).toEqual([false, 1]);
    storage.release();
    expect([isAnswered, topic.producers.length, connection.all("SEND_RECEIPT").length]).toEqual([true, 0, 1]);
  });

  it("handles thousands of pending publishes", async () => {
    const storage = new HeldStorage();
    const { connection, producer } = await attached(new TopicFixture({ storage }));
    for (let id = 0; id < 3000; id++) publish(producer, id);
    storage.release();
    expect(connection.all("SEND_RECEIPT").map(({ sequenceId }) => sequenceId)).toEqual(
      Array.from({ length: 3000 }, (_, id) => id),
    );
  });
});

describe("termination", () => {
  it("closes producers, rejects new ones and keeps stored messages", async () => {
    const { topic, connection, producer } = await attached();
    publish(producer, 0);
    const last = topic.terminate();
    expect(last).toEqual(topic.ledger.lastConfirmed);
    expect(connection.all("CLOSE_PRODUCER")).toEqual([{ producerId: producer.producerId, requestId: -1 }]);
    publish(producer, 1);
    expect(connection.answers()).toHaveLength(1);
    await expect(topic.addProducer(producerRequest(connection))).rejects.toMatchObject({
      serverError: ServerError.TopicTerminatedError,
      message:
        "org.apache.pulsar.broker.service.BrokerServiceException$TopicTerminatedException: Topic was already terminated",
    });
    expect(topic.terminate()).toEqual(last);
  });
});

describe("unloading and deleting", () => {
  it("closes producers and keeps messages across an unload", async () => {
    const { fixture, topic, connection, producer } = await attached();
    publish(producer, 0);
    const position = topic.ledger.lastConfirmed;
    await topic.unload();
    expect(connection.all("CLOSE_PRODUCER")).toHaveLength(1);
    await expect(topic.addProducer(producerRequest(connection))).rejects.toMatchObject({
      serverError: ServerError.ServiceNotReady,
    });
    expect(fixture.open().ledger.read(position)?.metadata.sequenceId).toBe(0);
  });

  it("requires force to delete a topic in use, then removes all its data", async () => {
    const fixture = new TopicFixture({ storage: new MemoryStorage() });
    const { topic, producer } = await attached(fixture);
    publish(producer, 0);
    topic.createSubscription("s", "earliest");
    expect(() => topic.delete(false)).toThrow(expect.objectContaining({ httpStatus: 412 }));
    topic.delete(true);
    expect(fixture.core.storage.usedBytes).toBe(0);
    expect(fixture.open().subscriptions.size).toBe(0);
  });
});
