// @module-tag long-on-pulsar
// @module-tag each-pulsar
import { encodeCommand, serverErrorName } from "@pulsewire/protocol";
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("protocol: handshake", (behaviour) => {
  for (const [offered, negotiated] of [
    [0, 0],
    [6, 6],
    [21, 21],
    [99, 21],
  ] as const) {
    behaviour(`negotiates version ${negotiated} when the client offers ${offered}`, async ({ connectRaw }) => {
      const client = await connectRaw({ protocolVersion: offered });
      expect(client.connected?.protocolVersion).toBe(negotiated);
    });
  }

  behaviour("reports the maximum message size and feature flags", async ({ connectRaw }) => {
    const { connected } = await connectRaw();
    expect(connected).toMatchObject({
      serverVersion: expect.stringMatching(/./u),
      maxMessageSize: 5_242_880,
      featureFlags: {
        supportsTopicWatchers: true,
        supportsGetPartitionedMetadataWithoutAutoCreation: true,
        supportsReplDedupByLidAndEid: true,
      },
    });
  });

  behaviour("accepts any authentication method when authentication is off", async ({ connectRaw }) => {
    const client = await connectRaw({ authMethodName: "token", authData: Buffer.from("whatever") });
    expect(client.connected).toBeDefined();
  });

  behaviour("closes the connection silently if the first command is not CONNECT", async ({ openRaw, topic }) => {
    const client = await openRaw();
    client.send("LOOKUP", { topic, requestId: 1 });
    await client.untilClosed();
    expect(client.pendingTypes).toEqual([]);
  });

  behaviour("closes the connection silently on a second CONNECT", async ({ connectRaw }) => {
    const client = await connectRaw();
    client.send("CONNECT", { clientVersion: "raw" });
    await client.untilClosed();
    expect(client.pendingTypes).toEqual([]);
  });

  behaviour("closes the connection on an unknown command", async ({ connectRaw }) => {
    const client = await connectRaw();
    client.sendBytes(Buffer.from("00000008000000040863ca06", "hex"));
    await client.untilClosed();
  });

  behaviour("closes the connection silently on an oversized frame", async ({ connectRaw }) => {
    const client = await connectRaw();
    client.sendBytes(Buffer.from("7fffffff00000004", "hex"));
    await client.untilClosed();
    expect(client.pendingTypes).toEqual([]);
  });

  behaviour("closes the connection on garbage", async ({ openRaw }) => {
    const client = await openRaw();
    client.sendBytes(Buffer.from("GET / HTTP/1.1\r\nHost: x\r\n\r\n"));
    await client.untilClosed();
  });

  behaviour("ignores unknown fields", async ({ openRaw }) => {
    const client = await openRaw();
    const frame = encodeCommand("CONNECT", { clientVersion: "raw", protocolVersion: 21 });
    const command = Buffer.concat([frame.subarray(8), Buffer.from("ba3e03616263", "hex")]);
    const sizes = Buffer.alloc(8);
    sizes.writeUInt32BE(command.length + 4, 0);
    sizes.writeUInt32BE(command.length, 4);
    client.sendBytes(Buffer.concat([sizes, command]));
    expect((await client.expect("CONNECTED")).body.protocolVersion).toBe(21);
  });

  behaviour("accepts a frame one byte at a time", async ({ openRaw }) => {
    const client = await openRaw();
    for (const byte of encodeCommand("CONNECT", { clientVersion: "raw" })) client.sendBytes(Uint8Array.of(byte));
    await client.expect("CONNECTED");
  });

  behaviour("accepts two frames in one write", async ({ openRaw }) => {
    const client = await openRaw();
    const connect = encodeCommand("CONNECT", { clientVersion: "raw" });
    client.sendBytes(Buffer.concat([connect, encodeCommand("PING", {})]));
    await client.expect("CONNECTED");
    await client.expect("PONG");
  });

  behaviour("responds to PING with PONG", async ({ connectRaw }) => {
    const client = await connectRaw();
    client.send("PING", {});
    expect((await client.expect("PONG")).body).toEqual({});
  });

  behaviour("ignores an unsolicited PONG", async ({ connectRaw }) => {
    const client = await connectRaw();
    client.send("PONG", {});
    await client.barrier();
  });

  behaviour("echoes 64-bit request ids exactly", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const requestId = 4_611_686_018_427_387_903n;
    client.send("PARTITIONED_METADATA", { topic, requestId });
    expect((await client.answer(requestId)).type).toBe("PARTITIONED_METADATA_RESPONSE");
  });

  behaviour("omits checksums for clients below version 11", async ({ connectRaw, topic }) => {
    const old = await connectRaw({ protocolVersion: 5 });
    const consumer = await subscribe(old, topic);
    consumer.flow(10);
    const producer = await createProducer(await connectRaw(), topic);
    await producer.send("x");
    const { entry, texts } = await consumer.next();
    expect([entry.checksum, texts]).toEqual([undefined, ["x"]]);
  });
});

onEachBroker("protocol: lookup", (behaviour) => {
  behaviour("returns the broker's URL", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const answer = await client.ask("LOOKUP", { topic }, "LOOKUP_RESPONSE");
    expect(answer).toMatchObject({ brokerServiceUrl: expect.stringMatching(/^pulsar:\/\/.+:\d+$/u), response: 1 });
    expect(answer.error).toBeUndefined();
  });

  behaviour("sets proxyThroughServiceUrl on a standalone broker", async ({ connectRaw, topic }) => {
    const answer = await (await connectRaw()).ask("LOOKUP", { topic }, "LOOKUP_RESPONSE");
    expect(answer.proxyThroughServiceUrl).toBe(true);
  });

  behaviour("is required before PRODUCER", async ({ connectRaw, broker, admin, newTopic }) => {
    const namespace = `public/lookup-${newTopic().slice(-12)}`;
    await admin.namespaces.createNamespace(namespace, { policies: { bundles: { numBundles: 64 } } });
    const client = await connectRaw();
    let topic = newTopic(namespace);
    let answer = await client.request("PRODUCER", { topic, producerId: 2 });
    // Apache Pulsar loads the bundle of the namespace's system topic by itself, and a topic may fall into it.
    for (let producerId = 3; producerId < 6 && answer.type !== "ERROR"; producerId++) {
      topic = newTopic(namespace);
      answer = await client.request("PRODUCER", { topic, producerId });
    }
    expect(answer.type).toBe("ERROR");
    expect(serverErrorName((answer.body as { readonly error: number }).error)).toBe("ServiceNotReady");
    await client.ask("LOOKUP", { topic }, "LOOKUP_RESPONSE");
    await client.ask("PRODUCER", { topic, producerId: 1 }, "PRODUCER_SUCCESS");
    expect(broker.serviceUrl).toMatch(/^pulsar:/u);
  });

  behaviour("returns InvalidTopicName for an invalid name", async ({ connectRaw }) => {
    const client = await connectRaw();
    const answer = await client.ask("LOOKUP", { topic: "carrier-pigeon://a/b/c" }, "LOOKUP_RESPONSE");
    expect([answer.response, serverErrorName(answer.error ?? -1)]).toEqual([2, "InvalidTopicName"]);
  });

  behaviour("returns ServiceNotReady for an unknown listener", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const answer = await client.ask("LOOKUP", { topic, advertisedListenerName: "nobody" }, "LOOKUP_RESPONSE");
    expect([answer.response, serverErrorName(answer.error ?? -1)]).toEqual([2, "ServiceNotReady"]);
  });

  behaviour("ignores an empty listener name", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const answer = await client.ask("LOOKUP", { topic, advertisedListenerName: "" }, "LOOKUP_RESPONSE");
    expect(answer.response).toBe(1);
  });
});
