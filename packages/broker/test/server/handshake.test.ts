import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { handmadeFrames } from "./handmade-frames.ts";
import { startFixture } from "./listener-fixture.ts";

const CONNECTED_FLAGS = {
  supportsTopicWatchers: true,
  supportsGetPartitionedMetadataWithoutAutoCreation: true,
  supportsReplDedupByLidAndEid: true,
};

describe("the handshake", () => {
  it("negotiates the lower protocol version", async () => {
    const { open } = await startFixture();
    for (const [scenario, version] of [
      ["proto-v0", 0],
      ["proto-future", 21],
    ] as const) {
      const client = await open();
      const [connect] = handmadeFrames("handmade-handshake", scenario);
      if (connect === undefined) throw new Error("no such scenario");
      client.sendBytes(connect);
      const connected = await client.expect("CONNECTED");
      expect(connected.serverVersion).toBe("Pulsar Server4.0.7");
      expect(connected.protocolVersion).toBe(version);
      expect(connected.maxMessageSize).toBe(5_242_880);
      expect(connected.featureFlags).toMatchObject(CONNECTED_FLAGS);
    }
  });

  it.each([
    ["before-connect", 0, "LOOKUP before the handshake"],
    ["double-connect", 1, "duplicate CONNECT"],
  ])("closes the connection without a response: %s", async (scenario, answers, reason) => {
    const { fake, open } = await startFixture();
    const client = await open();
    for (const frame of handmadeFrames("handmade-handshake", scenario)) client.sendBytes(frame);
    await client.closed;
    expect(client.received.map(({ type }) => type)).toEqual(["CONNECTED"].slice(0, answers));
    expect(fake.closeReasons).toEqual([reason]);
  });

  it("closes the connection on an unknown command", async () => {
    const { fake, open } = await startFixture();
    const client = await open();
    for (const frame of handmadeFrames("handmade-handshake", "unknown-command")) client.sendBytes(frame);
    await client.closed;
    expect(client.received.map(({ type }) => type)).toEqual(["CONNECTED"]);
    expect(fake.closeReasons).toEqual([expect.stringContaining("malformed input")]);
  });

  it("refuses the commands of scalable topics and stays connected", async () => {
    const { open } = await startFixture();
    const client = await open();
    client.send("CONNECT", { clientVersion: "test", protocolVersion: 21 });
    const { featureFlags } = await client.expect("CONNECTED");
    expect([featureFlags?.supportsScalableTopics, featureFlags?.supportsTcMetadataDiscovery]).not.toContain(true);
    const refusal = { error: ServerError.NotAllowedError, message: "scalable topics require Apache Pulsar 5" };
    const topic = "topic://public/default/t";
    client.send("SCALABLE_TOPIC_CLOSE", { sessionId: 1 });
    client.send("SCALABLE_TOPIC_LOOKUP", { sessionId: 2, topic });
    expect(await client.expect("SCALABLE_TOPIC_UPDATE")).toMatchObject({ sessionId: 2, ...refusal });
    const consumer = { subscription: "s", consumerName: "c", consumerId: 1, consumerType: 0 };
    client.send("SCALABLE_TOPIC_SUBSCRIBE", { requestId: 3, topic, ...consumer });
    expect(await client.expect("SCALABLE_TOPIC_SUBSCRIBE_RESPONSE")).toMatchObject({ requestId: 3, ...refusal });
    client.send("WATCH_SCALABLE_TOPICS", { watchId: 4, namespace: "public/default" });
    expect(await client.expect("WATCH_SCALABLE_TOPICS_UPDATE")).toMatchObject({ watchId: 4, ...refusal });
    client.send("WATCH_TC_ASSIGNMENTS", { watchId: 5 });
    expect(await client.expect("WATCH_TC_ASSIGNMENTS_UPDATE")).toMatchObject({ watchId: 5, ...refusal });
  });

  it("skips unknown fields", async () => {
    const { open } = await startFixture();
    const client = await open();
    for (const frame of handmadeFrames("handmade-handshake", "unknown-field")) client.sendBytes(frame);
    await client.expect("CONNECTED");
    await client.expect("PONG");
  });

  it("accepts a frame one byte at a time", async () => {
    const { open } = await startFixture();
    const client = await open();
    client.socket.setNoDelay(true);
    for (const byte of handmadeFrames("handmade-handshake", "proto-v0")[0] ?? []) client.sendBytes(Buffer.of(byte));
    await client.expect("CONNECTED");
  });

  it("times out when the client sends nothing", async () => {
    const { fake, open } = await startFixture({ config: { handshakeTimeoutMs: 30 } });
    const client = await open();
    await client.closed;
    expect(fake.closeReasons).toEqual(["the handshake timed out"]);
  });

  it("times out when the first frame arrives too slowly", async () => {
    const { fake, open } = await startFixture({ config: { handshakeTimeoutMs: 60 } });
    const client = await open();
    const [frame = Buffer.alloc(0)] = handmadeFrames("handmade-handshake", "proto-v0");
    let sent = 0;
    const drip = setInterval(() => client.sendBytes(frame.subarray(sent, ++sent)), 20);
    await client.closed;
    clearInterval(drip);
    expect(sent).toBeLessThan(frame.length);
    expect(fake.closeReasons).toEqual(["the handshake timed out"]);
  });

  it("rejects clients over the connection limit until one disconnects", async () => {
    const { client, open } = await startFixture({ config: { maxConnections: 1 } });
    const first = await client();
    const second = await open();
    expect((await second.expect("ERROR")).message).toBe("Reached the maximum number of connections");
    await second.closed;
    await first.settled();
    first.end();
    await first.closed;
    // The broker sees the disconnect slightly later than the client.
    for (;;) {
      const third = await open();
      third.send("CONNECT", { clientVersion: "raw", protocolVersion: 21 });
      const answer = await third.next();
      if (answer?.type === "CONNECTED") break;
      await third.closed;
    }
  });
});
