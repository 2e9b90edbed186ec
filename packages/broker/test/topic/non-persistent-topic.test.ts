import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { NonPersistentTopic } from "../../src/topic/non-persistent-topic.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest, subscribeRequest } from "../fixtures/requests.ts";
import { publish, TopicFixture } from "./topic-fixture.ts";

function open() {
  const fixture = new TopicFixture({ name: "non-persistent://public/default/t" });
  return { fixture, topic: new NonPersistentTopic(fixture.core, fixture.name) };
}

describe("a non-persistent topic", () => {
  it("confirms each SEND with 0:0, even without consumers", async () => {
    const { topic } = open();
    const connection = new FakeConnection();
    const producer = await topic.addProducer(producerRequest(connection));
    for (const id of [0, 1]) publish(producer, id);
    expect(connection.answers()).toEqual(["0:0:0", "1:0:0"]);
    expect(topic.lastMessage()).toBeUndefined();
    expect(topic.stats()).toMatchObject({ msgInCounter: 2, storageSize: 0 });
  });

  it("passes messages on to consumers with permits, without broker entry metadata", async () => {
    const { topic } = open();
    const connection = new FakeConnection();
    const consumer = await topic.subscribe(subscribeRequest(connection));
    const producer = await topic.addProducer(producerRequest(new FakeConnection()));
    publish(producer, 0);
    consumer.flow(1);
    for (const id of [1, 2]) publish(producer, id);
    await vi.waitFor(() => expect(connection.messages.map(({ entry }) => entry.metadata.sequenceId)).toEqual([1]));
    expect(connection.messages[0]?.entry.brokerEntryMetadata).toBeUndefined();
  });

  it("applies the same producer rules as a persistent topic", async () => {
    const { fixture, topic } = open();
    const producer = await topic.addProducer(producerRequest(new FakeConnection(), { accessMode: "Exclusive" }));
    expect(producer.topicEpoch).toBe(0);
    await expect(topic.addProducer(producerRequest(new FakeConnection()))).rejects.toMatchObject({
      serverError: ServerError.ProducerBusy,
    });
    fixture.policies = { encryptionRequired: true };
    topic.onPoliciesChanged();
    const connection = producer.connection as FakeConnection;
    expect(connection.all("CLOSE_PRODUCER")).toHaveLength(1);
    publish(await topic.addProducer({ ...producerRequest(connection), isEncrypted: true }), 0);
    expect(connection.all("SEND_ERROR")).toMatchObject([{ error: ServerError.MetadataError }]);
  });

  it("cannot be terminated or read compacted", async () => {
    const { topic } = open();
    expect(() => topic.terminate()).toThrow(expect.objectContaining({ httpStatus: 405 }));
    await expect(
      topic.subscribe(subscribeRequest(new FakeConnection(), { readCompacted: true })),
    ).rejects.toMatchObject({ serverError: ServerError.NotAllowedError });
  });

  it("disconnects all clients when unloaded", async () => {
    const { topic } = open();
    const connection = new FakeConnection();
    await topic.addProducer(producerRequest(connection));
    await topic.subscribe(subscribeRequest(connection));
    expect(() => topic.delete(false)).toThrow(expect.objectContaining({ httpStatus: 412 }));
    await topic.unload();
    expect(connection.all("CLOSE_PRODUCER")).toHaveLength(1);
    expect(connection.all("CLOSE_CONSUMER")).toHaveLength(1);
    await expect(topic.addProducer(producerRequest(connection))).rejects.toMatchObject({
      serverError: ServerError.ServiceNotReady,
    });
  });
});
