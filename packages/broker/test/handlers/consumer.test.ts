import { AckType, InitialPosition, ServerError, SubType, TopicName } from "@pulsewire/protocol";
import { INT64_MAX } from "@pulsewire/protocol/internal";
import { beforeEach, describe, expect, it } from "vitest";
import { LATEST } from "../../src/position/position.ts";
import type { FakeCore } from "../server/fake-core.ts";
import type { FakeConsumer, FakeTopic } from "../server/fake-topic.ts";
import { startFixture } from "../server/listener-fixture.ts";
import type { RawClient } from "../server/raw-client.ts";

const NAME = "persistent://public/default/t";

let fake: FakeCore;
let topic: FakeTopic;
let client: RawClient;

beforeEach(async () => {
  const fixture = await startFixture();
  fake = fixture.fake;
  client = await fixture.client();
  fake.owners.set(NAME, 0);
  topic = fake.topic(TopicName.parse(NAME));
});

const subscribe = (requestId: number, more: object = {}) => ({
  topic: NAME,
  subscription: "s",
  subType: SubType.Exclusive,
  consumerId: 1,
  requestId,
  ...more,
});

async function open(more: object = {}): Promise<FakeConsumer> {
  await client.request("SUBSCRIBE", subscribe(1, more), "SUCCESS");
  const consumer = topic.consumers.at(-1);
  if (consumer === undefined) throw new Error("no consumer");
  return consumer;
}

describe("SUBSCRIBE", () => {
  it("forwards the request with the protocol's defaults", async () => {
    expect((await open()).request).toMatchObject({
      subscription: "s",
      type: "Exclusive",
      consumerName: "",
      priorityLevel: 0,
      isDurable: true,
      startPosition: undefined,
      initialPosition: "Latest",
      readCompacted: false,
      consumerEpoch: undefined,
      schema: undefined,
    });
    const reader = await open({
      consumerId: 2,
      subType: SubType.Key_Shared,
      durable: false,
      startMessageId: { ledgerId: 5, entryId: 6, batchIndex: 2 },
      initialPosition: InitialPosition.Earliest,
      startMessageRollbackDurationSec: 3,
      consumerEpoch: 4,
    });
    expect(reader.request).toMatchObject({
      type: "Key_Shared",
      isDurable: false,
      startPosition: { ledgerId: 5, entryId: 6, batchIndex: 2 },
      initialPosition: "Earliest",
      startMessageRollbackDurationMs: 3000,
      consumerEpoch: 4,
    });
    const latest = { consumerId: 3, durable: false, startMessageId: { ledgerId: INT64_MAX, entryId: INT64_MAX } };
    expect((await open(latest)).request.startPosition).toEqual({ ...LATEST, batchIndex: -1 });
  });

  it("is idempotent for an open consumer id", async () => {
    await open();
    expect((await client.request("SUBSCRIBE", subscribe(2), "SUCCESS")).requestId).toBe(2);
    expect(topic.consumers).toHaveLength(1);
  });

  it("requires a lookup first", async () => {
    fake.owners.clear();
    expect(await client.request("SUBSCRIBE", subscribe(1), "ERROR")).toMatchObject({
      error: ServerError.ServiceNotReady,
    });
  });

  it("does not create a topic when forceTopicCreation is false", async () => {
    const name = "persistent://public/default/none";
    fake.owners.set(name, 0);
    const request = subscribe(1, { topic: name, forceTopicCreation: false });
    expect(await client.request("SUBSCRIBE", request, "ERROR")).toMatchObject({
      error: ServerError.TopicNotFound,
      message: `Topic ${name} does not exist`,
    });
    expect(fake.topics.has(name)).toBe(false);
  });

  it.each([
    ["an unknown type", { subType: 9 }],
    ["no name", { subscription: "" }],
  ])("rejects %s and frees the consumer id", async (_what, more) => {
    const answer = await client.request("SUBSCRIBE", subscribe(1, more), "ERROR");
    expect(answer.error).toBe(ServerError.NotAllowedError);
    await open();
  });

  it("returns ServiceNotReady for a pending id, which can still be closed", async () => {
    let release = (): void => {};
    topic.gate = new Promise((resolve) => {
      release = resolve;
    });
    client.send("SUBSCRIBE", subscribe(1));
    const again = await client.request("SUBSCRIBE", subscribe(2), "ERROR");
    expect(again).toMatchObject({ requestId: 2, error: ServerError.ServiceNotReady });
    await client.request("CLOSE_CONSUMER", { consumerId: 1, requestId: 3 }, "SUCCESS");
    release();
    await expect.poll(() => topic.consumers[0]?.isClosed).toBe(true);
    await client.settled();
  });
});

describe("requests about an unknown consumer", () => {
  const requestId = 4;
  it("get the response specific to each command", async () => {
    const notFound = { requestId, error: ServerError.MetadataError, message: "Consumer not found" };
    const unknown = { consumerId: 99, requestId };
    expect(await client.request("UNSUBSCRIBE", unknown, "ERROR")).toMatchObject(notFound);
    expect(await client.request("SEEK", unknown, "ERROR")).toMatchObject(notFound);
    expect(await client.request("GET_LAST_MESSAGE_ID", unknown, "ERROR")).toMatchObject(notFound);
    expect(await client.request("CONSUMER_STATS", unknown, "CONSUMER_STATS_RESPONSE")).toMatchObject({
      requestId,
      errorCode: ServerError.ConsumerNotFound,
    });
    expect(await client.request("CLOSE_CONSUMER", unknown, "SUCCESS")).toMatchObject({ requestId });
  });

  it("are ignored for ACK, FLOW and redelivery", async () => {
    client.send("ACK", { consumerId: 99, ackType: AckType.Individual, messageId: [], requestId });
    client.send("FLOW", { consumerId: 99, messagePermits: 0 });
    client.send("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId: 99 });
    await client.settled();
  });
});

describe("a consumer", () => {
  it("grants permits and is disconnected for a FLOW of zero", async () => {
    const consumer = await open();
    client.send("FLOW", { consumerId: 1, messagePermits: 5 });
    client.send("FLOW", { consumerId: 1, messagePermits: 0 });
    await client.closed;
    expect(consumer.calls).toEqual(["flow 5"]);
    expect(fake.closeReasons).toEqual(["FLOW refused: no permits"]);
    await expect.poll(() => consumer.isClosed).toBe(true);
  });

  it("gets an ACK response only when it sends a request id", async () => {
    const consumer = await open();
    const ack = { consumerId: 1, ackType: AckType.Individual, messageId: [{ ledgerId: 3, entryId: 7 }] };
    client.send("ACK", ack);
    const answer = await client.request("ACK", { ...ack, requestId: 50 }, "ACK_RESPONSE");
    expect(answer).toMatchObject({ consumerId: 1, requestId: 50 });
    expect(answer.error).toBeUndefined();
    expect(consumer.calls).toEqual(["ack 7", "ack 7"]);
    const conflict = { ...ack, txnidLeastBits: 99, txnidMostBits: 0, requestId: 51 };
    expect(await client.request("ACK", conflict, "ACK_RESPONSE")).toMatchObject({
      requestId: 51,
      txnidLeastBits: 99,
      error: ServerError.TransactionConflict,
    });
    client.send("ACK", { ...conflict, requestId: undefined });
    await client.settled();
  });

  it("cannot acknowledge in an ended transaction", async () => {
    const consumer = await open();
    await fake.core.transactions.end(fake.core.transactions.open(1000, undefined), "abort");
    const ids = { consumerId: 1, requestId: 50, txnidLeastBits: 0, txnidMostBits: 0 };
    const ack = { ...ids, ackType: AckType.Individual, messageId: [{ ledgerId: 3, entryId: 7 }] };
    const error = ServerError.TransactionNotFound;
    expect(await client.request("ACK", ack, "ACK_RESPONSE")).toMatchObject({ ...ids, error });
    expect(consumer.calls).toEqual([]);
  });

  it("requests redelivery", async () => {
    const consumer = await open();
    client.send("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId: 1, consumerEpoch: 2 });
    client.send("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId: 1, messageIds: [{ ledgerId: 3, entryId: 1 }] });
    await client.settled();
    expect(consumer.calls).toEqual(["redeliver 0 2", "redeliver 1 undefined"]);
  });

  it("is closed before the seek response and can resubscribe with the same id", async () => {
    await open();
    client.send("SEEK", { consumerId: 1, requestId: 5, messageId: { ledgerId: 3, entryId: 1 } });
    expect(await client.expect("CLOSE_CONSUMER")).toMatchObject({ consumerId: 1, requestId: -1 });
    expect((await client.expect("SUCCESS")).requestId).toBe(5);
    const again = await open();
    expect(topic.consumers).toHaveLength(2);
    client.send("SEEK", { consumerId: 1, requestId: 6, messagePublishTime: 1234 });
    await client.expect("CLOSE_CONSUMER");
    await client.expect("SUCCESS");
    expect(again.calls).toEqual(["seek 1234"]);
  });

  it("cannot seek without a target", async () => {
    await open();
    expect(await client.request("SEEK", { consumerId: 1, requestId: 2 }, "ERROR")).toMatchObject({
      error: ServerError.MetadataError,
      message: "Message id and message publish time were not present",
    });
  });

  it("needs force to unsubscribe while others are connected, which frees its id", async () => {
    await open();
    client.send("FLOW", { consumerId: 1, messagePermits: 7 });
    const request = { consumerId: 1, requestId: 2 };
    expect(await client.request("UNSUBSCRIBE", request, "ERROR")).toMatchObject({ error: ServerError.MetadataError });
    await client.request("UNSUBSCRIBE", { ...request, force: true }, "SUCCESS");
    await open();
    expect(topic.consumers).toHaveLength(2);
  });

  it("gets its stats", async () => {
    await open();
    const stats = await client.request("CONSUMER_STATS", { consumerId: 1, requestId: 6 }, "CONSUMER_STATS_RESPONSE");
    expect(stats).toMatchObject({ requestId: 6, availablePermits: -9 });
  });

  it("gets the last message id, or -1:-1 for an empty topic", async () => {
    await open();
    const ask = () =>
      client.request("GET_LAST_MESSAGE_ID", { consumerId: 1, requestId: 5 }, "GET_LAST_MESSAGE_ID_RESPONSE");
    const markDelete = { ledgerId: 3, entryId: -1 };
    const empty = await ask();
    expect(empty.lastMessageId).toMatchObject({ ledgerId: -1, entryId: -1, partition: -1, batchIndex: -1 });
    expect(empty.consumerMarkDeletePosition).toMatchObject(markDelete);
    topic.last = { position: { ledgerId: 3, entryId: 8 }, batchIndex: 2 };
    expect((await ask()).lastMessageId).toMatchObject({ ledgerId: 3, entryId: 8, batchIndex: 2 });
  });

  it("of a non-persistent topic has no last message", async () => {
    const name = "non-persistent://public/default/np";
    fake.owners.set(name, 0);
    await client.request("SUBSCRIBE", subscribe(1, { topic: name }), "SUCCESS");
    const answer = await client.request("GET_LAST_MESSAGE_ID", { consumerId: 1, requestId: 5 }, "ERROR");
    expect(answer.error).toBe(ServerError.UnknownError);
  });
});
