import { ProducerAccessMode, ServerError, TopicName } from "@pulsewire/protocol";
import { beforeEach, describe, expect, it } from "vitest";
import type { FakeCore } from "../server/fake-core.ts";
import type { FakeTopic } from "../server/fake-topic.ts";
import { startFixture } from "../server/listener-fixture.ts";
import type { RawClient } from "../server/raw-client.ts";

const NAME = "persistent://public/default/t";
const PART = Buffer.from("0000000061", "hex");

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

const producer = (requestId: number, more: object = {}) => ({ topic: NAME, producerId: 1, requestId, ...more });
const open = (requestId = 1, more: object = {}) =>
  client.request("PRODUCER", producer(requestId, more), "PRODUCER_SUCCESS");

function gate(): () => void {
  let release = (): void => {};
  topic.gate = new Promise((resolve) => {
    release = resolve;
  });
  return release;
}

describe("PRODUCER", () => {
  it("attaches a producer and returns its name and last sequence id", async () => {
    const answer = await open(7, { producerName: "p", epoch: 3, metadata: [{ key: "__proto__", value: "v" }] });
    expect(answer).toMatchObject({ requestId: 7, producerName: "p", lastSequenceId: 41, producerReady: true });
    expect(answer.schemaVersion).toHaveLength(0);
    const request = topic.producers[0]?.request;
    expect(request).toMatchObject({ epoch: 3, accessMode: "Shared", isUserProvidedName: true, isEncrypted: false });
    expect(Object.entries(request?.metadata ?? {})).toEqual([["__proto__", "v"]]);
  });

  it("requires a lookup first", async () => {
    fake.owners.clear();
    const answer = await client.request("PRODUCER", producer(1), "ERROR");
    expect(answer).toMatchObject({ requestId: 1, error: ServerError.ServiceNotReady });
    expect(answer.message).toContain("Please redo the lookup");
  });

  it("rejects an invalid topic name", async () => {
    const answer = await client.request("PRODUCER", { topic: "a/b", producerId: 1, requestId: 1 }, "ERROR");
    expect(answer.error).toBe(ServerError.InvalidTopicName);
  });

  it("is idempotent for an open id but omits the last sequence id", async () => {
    const { producerName } = await open(1);
    expect(await open(2)).toMatchObject({ requestId: 2, producerName, lastSequenceId: -1 });
    expect(topic.producers).toHaveLength(1);
  });

  it("returns ServiceNotReady for a pending id", async () => {
    const release = gate();
    client.send("PRODUCER", producer(1));
    const answer = await client.request("PRODUCER", producer(2), "ERROR");
    expect(answer).toMatchObject({ requestId: 2, error: ServerError.ServiceNotReady });
    release();
    expect((await client.expect("PRODUCER_SUCCESS")).requestId).toBe(1);
  });

  it("responds twice with the same request id to a waiting producer", async () => {
    topic.isReady = false;
    const mode = { producerAccessMode: ProducerAccessMode.WaitForExclusive };
    const waiting = await open(1, mode);
    expect(waiting).toMatchObject({ requestId: 1, producerReady: false, lastSequenceId: -1 });
    expect(await client.request("PRODUCER", producer(2, mode), "ERROR")).toMatchObject({
      error: ServerError.ServiceNotReady,
    });
    topic.producers[0]?.becomeReady(5);
    expect(await client.expect("PRODUCER_SUCCESS")).toMatchObject({ requestId: 1, producerReady: true, topicEpoch: 5 });
  });

  it("sends no second response after a waiting producer is closed", async () => {
    topic.isReady = false;
    await open(1, { producerAccessMode: ProducerAccessMode.WaitForExclusive });
    await client.request("CLOSE_PRODUCER", { producerId: 1, requestId: 2 }, "SUCCESS");
    topic.producers[0]?.becomeReady(5);
    await client.settled();
  });

  it("rejects an unknown access mode", async () => {
    const answer = await client.request("PRODUCER", producer(1, { producerAccessMode: 77 }), "ERROR");
    expect(answer.error).toBe(ServerError.NotAllowedError);
    await open(2);
  });
});

describe("CLOSE_PRODUCER", () => {
  it("succeeds for an unknown id", async () => {
    await client.request("CLOSE_PRODUCER", { producerId: 9, requestId: 3 }, "SUCCESS");
  });

  it("is answered after all outstanding receipts", async () => {
    await open();
    topic.holdsReceipts = true;
    client.send("SEND", { producerId: 1, sequenceId: 5 }, PART);
    client.send("CLOSE_PRODUCER", { producerId: 1, requestId: 2 });
    await client.settled();
    topic.producers[0]?.receipt(5);
    topic.producers[0]?.finishClose();
    expect((await client.expect("SEND_RECEIPT")).sequenceId).toBe(5);
    expect((await client.expect("SUCCESS")).requestId).toBe(2);
  });

  it("cancels a pending producer without responding to its request", async () => {
    const release = gate();
    client.send("PRODUCER", producer(1));
    expect((await client.request("CLOSE_PRODUCER", { producerId: 1, requestId: 2 }, "SUCCESS")).requestId).toBe(2);
    release();
    await expect.poll(() => topic.producers[0]?.isClosed).toBe(true);
    await client.settled();
    topic.gate = undefined;
    await open(3);
  });
});

describe("SEND", () => {
  it("passes the message to the topic unchanged", async () => {
    await open();
    client.send("SEND", { producerId: 1, sequenceId: 9_007_199_254_740_993n, numMessages: 2 }, PART);
    expect((await client.expect("SEND_RECEIPT")).sequenceId).toBe(9_007_199_254_740_993n);
    expect(topic.producers[0]?.published[0]?.bytes).toEqual(PART);
  });

  it("closes the connection and its producers if the producer id is unknown", async () => {
    await open();
    client.send("SEND", { producerId: 77, sequenceId: 0 }, PART);
    await client.closed;
    expect(fake.closeReasons).toEqual(["SEND for an unknown producer"]);
    await expect.poll(() => topic.producers[0]?.isClosed).toBe(true);
  });

  it("closes the connection if the payload is missing", async () => {
    await open();
    client.send("SEND", { producerId: 1, sequenceId: 0 });
    await client.closed;
    expect(fake.closeReasons).toEqual(["SEND without a message"]);
  });

  it("is ignored for a grace period after the broker closes the producer", async () => {
    const fixture = await startFixture({ config: { keepAliveIntervalMs: 300 } });
    fixture.fake.owners.set(NAME, 0);
    const late = await fixture.client();
    await late.request("PRODUCER", producer(1), "PRODUCER_SUCCESS");
    fixture.fake.topic(TopicName.parse(NAME)).producers[0]?.disconnect();
    expect(await late.expect("CLOSE_PRODUCER")).toMatchObject({ producerId: 1, requestId: -1 });
    late.send("SEND", { producerId: 1, sequenceId: 0 }, PART);
    late.send("CLOSE_PRODUCER", { producerId: 5, requestId: 2 });
    await late.expect("SUCCESS");
    // By the second PING, more than one interval has passed.
    for (let round = 0; round < 2; round++) {
      await late.expect("PING");
      late.send("PONG", {});
    }
    late.send("SEND", { producerId: 1, sequenceId: 1 }, PART);
    await late.closed;
    expect(late.received).toEqual([]);
    expect(fixture.fake.closeReasons).toEqual(["SEND for an unknown producer"]);
  });

  it("reaches a new producer that reuses a closed producer's id", async () => {
    await open();
    topic.producers[0]?.disconnect();
    await client.expect("CLOSE_PRODUCER");
    await open(2);
    client.send("SEND", { producerId: 1, sequenceId: 3 }, PART);
    await client.expect("SEND_RECEIPT");
    expect(topic.producers[1]?.published).toHaveLength(1);
  });
});

it("closes a producer that becomes ready after its client disconnects", async () => {
  const release = gate();
  client.send("PRODUCER", producer(1));
  await client.settled();
  client.end();
  await expect.poll(() => fake.closeReasons).toEqual(["closed by the client"]);
  release();
  await expect.poll(() => topic.producers[0]?.isClosed).toBe(true);
});
