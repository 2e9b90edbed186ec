import { setTimeout as sleep } from "node:timers/promises";
import { encodeCommand, TopicName } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { startFixture } from "./listener-fixture.ts";
import { RawClient } from "./raw-client.ts";

const TOPIC = "persistent://public/default/t";

function sizes(...numbers: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * numbers.length);
  for (const [index, number] of numbers.entries()) bytes.writeUInt32BE(number, 4 * index);
  return bytes;
}

describe("hostile input", () => {
  it.each([
    ["an HTTP request", Buffer.from("GET / HTTP/1.1\r\nHost: x\r\n\r\n"), /exceeds the limit/],
    ["a TLS hello", Buffer.from("160301020001000001fc0303", "hex"), /exceeds the limit/],
    ["the largest sizes", sizes(0xffffffff, 0xffffffff), /exceeds the limit/],
    ["a frame that has no room for a command", sizes(3, 0), /too short for the command size/],
    ["a command larger than its frame", sizes(8, 100), /does not fit/],
    ["invalid protobuf", Buffer.concat([sizes(8, 4), Buffer.from("ffffffff", "hex")]), /malformed/],
    ["an empty command", sizes(4, 0), /malformed/],
    ["an oversized handshake", sizes(1024 * 1024, 1024), /exceeds the limit/],
    ["a broker-only command", encodeCommand("SUCCESS", { requestId: 1 }), /SUCCESS before the handshake/],
  ])("closes the connection and logs the reason: %s", async (_what, bytes, reason) => {
    const { fake, open, client } = await startFixture();
    const bystander = await client();
    const hostile = await open();
    hostile.sendBytes(bytes);
    await hostile.closed;
    expect(hostile.received).toEqual([]);
    expect(fake.closeReasons).toEqual([expect.stringMatching(reason)]);
    await bystander.settled();
  });

  it("closes the connection on the header of an oversized frame", async () => {
    const { fake, client } = await startFixture({ config: { maxMessageSizeBytes: 1000 } });
    const hostile = await client();
    hostile.sendBytes(sizes(1000 + 10_240 + 1, 10));
    await hostile.closed;
    expect(fake.closeReasons).toEqual([expect.stringMatching(/exceeds the limit/)]);
  });

  it("closes the connection on a broker-only command", async () => {
    const { fake, client } = await startFixture();
    const hostile = await client();
    hostile.send("PRODUCER_SUCCESS", { requestId: 1, producerName: "p" });
    await hostile.closed;
    expect(fake.closeReasons).toEqual(["PRODUCER_SUCCESS is not a client command"]);
  });

  it("survives every prefix of a valid stream", async () => {
    const { fake, listener, client } = await startFixture();
    const stream = Buffer.concat([
      encodeCommand("CONNECT", { clientVersion: "x", protocolVersion: 21 }),
      encodeCommand("LOOKUP", { topic: TOPIC, requestId: 1 }),
    ]);
    for (let length = 0; length < stream.length; length++) {
      const broken = await RawClient.connect(listener.port);
      broken.socket.end(stream.subarray(0, length));
      await broken.closed;
    }
    await (await client()).settled();
    expect(fake.logged.filter(({ level }) => level === "error")).toEqual([]);
  });

  it("applies backpressure to a PING flood and keeps serving others", async () => {
    const { listener, client } = await startFixture({
      config: { writeHighWaterMarkBytes: 4096, maxMessageSizeBytes: 4096 },
    });
    const flooding = await client();
    const bystander = await client();
    flooding.socket.pause();
    const pings = Buffer.concat(Array.from({ length: 5000 }, () => encodeCommand("PING", {})));
    let isBlocked = false;
    while (!isBlocked && !flooding.socket.destroyed) {
      const isTaken = flooding.socket.write(pings);
      if (isTaken) continue;
      const drained = new Promise<boolean>((resolve) => flooding.socket.once("drain", () => resolve(true)));
      isBlocked = !(await Promise.race([drained, sleep(600, false)]));
    }
    await bystander.request("PING", {}, "PONG");
    expect([...listener.connections].some(({ isOpen }) => isOpen)).toBe(true);
    flooding.end();
    bystander.end();
  });

  it("holds back publishes beyond the limit until earlier ones are stored", async () => {
    const { fake, client } = await startFixture({ config: { maxPendingPublishRequestsPerConnection: 4 } });
    const fast = await client();
    await fast.request("LOOKUP", { topic: TOPIC, requestId: 1 }, "LOOKUP_RESPONSE");
    await fast.request("PRODUCER", { topic: TOPIC, producerId: 1, requestId: 2 }, "PRODUCER_SUCCESS");
    const topic = fake.topic(TopicName.parse(TOPIC));
    const [producer] = topic.producers;
    if (producer === undefined) throw new Error("no producer");
    topic.holdsReceipts = true;
    const sends = Array.from({ length: 10 }, (_, sequenceId) => {
      const head = encodeCommand("SEND", { producerId: 1, sequenceId });
      const frame = Buffer.concat([head, Buffer.from("00000000", "hex")]);
      frame.writeUInt32BE(frame.length - 4, 0);
      return frame;
    });
    fast.sendBytes(Buffer.concat(sends));
    const bystander = await client();
    await bystander.settled();
    await expect.poll(() => producer.published.length).toBe(4);
    for (const sequenceId of [0, 1]) producer.receipt(sequenceId);
    await fast.expect("SEND_RECEIPT");
    await fast.expect("SEND_RECEIPT");
    await expect.poll(() => producer.published.length).toBe(6);
    topic.holdsReceipts = false;
    for (const sequenceId of [2, 3, 4, 5]) producer.receipt(sequenceId);
    for (let sequenceId = 2; sequenceId < 10; sequenceId++) {
      expect((await fast.expect("SEND_RECEIPT")).sequenceId).toBe(sequenceId);
    }
    expect(producer.published.map(({ send }) => send.sequenceId)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });

  it("resumes reading after the broker closes a throttled producer", async () => {
    const { fake, client } = await startFixture({ config: { maxPendingPublishRequestsPerConnection: 2 } });
    const fast = await client();
    await fast.request("LOOKUP", { topic: TOPIC, requestId: 1 }, "LOOKUP_RESPONSE");
    await fast.request("PRODUCER", { topic: TOPIC, producerId: 1, requestId: 2 }, "PRODUCER_SUCCESS");
    const topic = fake.topic(TopicName.parse(TOPIC));
    topic.holdsReceipts = true;
    for (const sequenceId of [0, 1, 2]) fast.send("SEND", { producerId: 1, sequenceId }, Buffer.alloc(4));
    const [producer] = topic.producers;
    await expect.poll(() => producer?.published.length).toBe(2);
    producer?.disconnect();
    await fast.expect("CLOSE_PRODUCER");
    await fast.settled();
    expect(producer?.published).toHaveLength(2);
  });
});
