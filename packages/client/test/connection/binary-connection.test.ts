import { encodeCommand, encodeSendFrame, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { ConsumerHandler, ProducerHandler } from "../../src/connection/connection.ts";
import { reactions } from "../util/manual-clock.ts";
import { ConnectionFixture } from "./connection-fixture.ts";

/** Records each callback in `events`. */
function producerHandler(events: unknown[]): ProducerHandler {
  return {
    onSendReceipt: (receipt) => events.push(["receipt", receipt.sequenceId]),
    onSendError: (error) => events.push(["error", error.sequenceId, error.error]),
    onClosedByBroker: (hint) => events.push(["closed by broker", hint]),
    onTopicMigrated: (urls) => events.push(["migrated", urls.brokerServiceUrl]),
    onConnectionClosed: (error) => events.push(["connection closed", error.code]),
  };
}

function consumerHandler(events: unknown[]): ConsumerHandler {
  return {
    onMessage: (message, buffer, start, end) =>
      events.push(["message", message.messageId.entryId, Buffer.from(buffer.subarray(start, end))]),
    onActiveConsumerChange: (isActive) => events.push(["active", isActive]),
    onReachedEndOfTopic: () => events.push(["end of topic"]),
    onClosedByBroker: (hint) => events.push(["closed by broker", hint]),
    onTopicMigrated: (urls) => events.push(["migrated", urls.brokerServiceUrl]),
    onConnectionClosed: (error) => events.push(["connection closed", error.code]),
  };
}

describe("bursts", () => {
  const ids = Array.from({ length: 250 }, (_, id) => id);

  it("spread responses over several turns, ahead of later frames and the disconnect", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const events: unknown[] = [];
    connection.attachConsumer(1, consumerHandler(events));
    const requests = ids.map((id) =>
      connection.request("CLOSE_PRODUCER", { producerId: id }, { onSuccess: () => events.push(id) }),
    );
    const frame = encodeSendFrame(
      { producerId: 0, sequenceId: 0 },
      { producerName: "p", sequenceId: 0, publishTime: 1 },
      Buffer.from("payload"),
    );
    const entry = frame.subarray(8 + frame.readUInt32BE(4));
    const head = encodeCommand("MESSAGE", { consumerId: 1, messageId: { ledgerId: 1, entryId: 2 } });
    const message = Buffer.concat([head, entry]);
    message.writeUInt32BE(message.length - 4);
    const chunk = Buffer.concat([...ids.map((requestId) => encodeCommand("SUCCESS", { requestId })), message]);
    broker.peer.sendBytes(chunk);
    // The socket reuses its read buffer.
    chunk.fill(0);
    broker.peer.close();
    expect(events).toEqual(ids.slice(0, 100));
    await Promise.all(requests);
    expect(events).toEqual([...ids, ["message", 2, entry], ["connection closed", "NOT_CONNECTED"]]);
  });

  it("spread a disconnect over several turns, and fail requests after every handler has run", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const events: unknown[] = [];
    for (const id of ids) connection.attachProducer(id, producerHandler(events));
    const handledAtFailure = (): Promise<unknown> =>
      connection.request("LOOKUP", { topic: "t" }).catch(() => events.length);
    const earlier = handledAtFailure();
    broker.peer.close();
    expect(events).toHaveLength(100);
    expect(await Promise.all([earlier, handledAtFailure()])).toEqual([250, 250]);
  });

  it("do not include responses to unknown requests", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    for (const requestId of ids) broker.peer.send("SUCCESS", { requestId });
    broker.peer.close();
    expect(connection.isOpen).toBe(false);
  });
});

describe("requests", () => {
  it("match out-of-order responses by id", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const first = connection.request("PARTITIONED_METADATA", { topic: "a" });
    const second = connection.request("PARTITIONED_METADATA", { topic: "b" });
    await reactions();
    const [a, b] = broker.peer.commands("PARTITIONED_METADATA");
    expect(a?.requestId).not.toBe(b?.requestId);
    broker.peer.send("PARTITIONED_METADATA_RESPONSE", { requestId: b?.requestId ?? -2, partitions: 2, response: 0 });
    broker.peer.send("PARTITIONED_METADATA_RESPONSE", { requestId: a?.requestId ?? -2, partitions: 1, response: 0 });
    expect([(await first).partitions, (await second).partitions]).toEqual([1, 2]);
  });

  it("reject on ERROR with a typed error and its context", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const body = { topic: "t", producerId: 0 };
    const request = connection.request("PRODUCER", body, { topic: "t", producerName: "p" });
    await reactions();
    const { requestId } = broker.peer.last("PRODUCER");
    broker.peer.send("ERROR", { requestId, error: ServerError.ProducerBusy, message: "NamingException" });
    await expect(request).rejects.toMatchObject({
      code: "PRODUCER_BUSY",
      serverError: "ProducerBusy",
      message: 'NamingException (topic "t")',
      topic: "t",
      producerName: "p",
    });
  });

  it("reject with the error embedded in a response", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const request = connection.request("GET_SCHEMA", { topic: "t" });
    await reactions();
    const { requestId } = broker.peer.last("GET_SCHEMA");
    broker.peer.send("GET_SCHEMA_RESPONSE", { requestId, errorCode: ServerError.TopicNotFound, errorMessage: "gone" });
    await expect(request).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND", message: "gone" });
  });

  it("preserve an unrecognised ServerError", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const request = connection.request("LOOKUP", { topic: "t" });
    await reactions();
    broker.peer.send("ERROR", { requestId: broker.peer.last("LOOKUP").requestId, error: 99, message: "" });
    await expect(request).rejects.toMatchObject({
      code: "UNKNOWN_SERVER_ERROR",
      serverError: "UnknownServerError(99)",
    });
  });

  it("time out and ignore a late response", async () => {
    const { connection, broker, clock } = await ConnectionFixture.open();
    const request = connection.request("LOOKUP", { topic: "t" }, { timeoutMs: 500 });
    request.catch(() => {});
    await clock.advance(500);
    await expect(request).rejects.toMatchObject({ code: "TIMEOUT" });
    broker.peer.send("LOOKUP_RESPONSE", { requestId: broker.peer.last("LOOKUP").requestId, response: 1 });
    expect(connection.isOpen).toBe(true);
  });

  it("reject with the signal's reason on abort", async () => {
    const { connection, broker, clock } = await ConnectionFixture.open();
    const timers = clock.pendingTimers;
    const abort = new AbortController();
    const request = connection.request("LOOKUP", { topic: "t" }, { signal: abort.signal });
    request.catch(() => {});
    await reactions();
    abort.abort(new Error("enough"));
    await expect(request).rejects.toThrow("enough");
    expect(clock.pendingTimers).toBe(timers);
    await expect(connection.request("LOOKUP", { topic: "t" }, { signal: abort.signal })).rejects.toThrow("enough");
    expect(broker.peer.commands("LOOKUP")).toHaveLength(1);
  });

  it("reject on and after a disconnect", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const request = connection.request("LOOKUP", { topic: "t" }, { topic: "t" });
    request.catch(() => {});
    broker.peer.close(new Error("read ECONNRESET"));
    await expect(request).rejects.toMatchObject({
      code: "NOT_CONNECTED",
      message: expect.stringMatching(/ECONNRESET/),
      topic: "t",
    });
    await expect(connection.request("LOOKUP", { topic: "t" })).rejects.toMatchObject({ code: "NOT_CONNECTED" });
  });

  it("fail alone on a mismatched response type", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const request = connection.request("LOOKUP", { topic: "t" });
    request.catch(() => {});
    await reactions();
    broker.peer.send("SUCCESS", { requestId: broker.peer.last("LOOKUP").requestId });
    await expect(request).rejects.toMatchObject({
      code: "UNKNOWN_SERVER_ERROR",
      message: expect.stringMatching(/responded to LOOKUP with SUCCESS/),
    });
    expect(connection.isOpen).toBe(true);
  });

  it("take their error from a response of another type", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const request = connection.request("PARTITIONED_METADATA", { topic: "t" });
    broker.peer.send("LOOKUP_RESPONSE", { requestId: 0, error: ServerError.TopicNotFound });
    await expect(request).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
    expect(connection.isOpen).toBe(true);
  });

  it("survive an ERROR that belongs to no request", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    broker.peer.send("ERROR", { requestId: -1, error: ServerError.UnknownError, message: "" });
    expect(connection.isOpen).toBe(true);
  });

  it("leave a producer's connection open when a lookup gets ServiceNotReady", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    connection.attachProducer(1, producerHandler([]));
    const request = connection.request("LOOKUP", { topic: "t" });
    broker.peer.send("LOOKUP_RESPONSE", { requestId: 0, error: ServerError.ServiceNotReady });
    await expect(request).rejects.toMatchObject({ code: "SERVICE_NOT_READY" });
    expect([connection.isOpen, connection.isRetired]).toEqual([true, false]);
  });

  it("wait without a deadline while the broker queues a producer", async () => {
    const { connection, broker, clock } = await ConnectionFixture.open();
    let queued = 0;
    const onQueued = (): void => void queued++;
    const request = connection.request("PRODUCER", { topic: "t", producerId: 0 }, { onQueued, timeoutMs: 1000 });
    await reactions();
    const { requestId } = broker.peer.last("PRODUCER");
    broker.peer.send("PRODUCER_SUCCESS", { requestId, producerName: "p", producerReady: false });
    await clock.advance(20_000);
    broker.peer.send("PRODUCER_SUCCESS", { requestId, producerName: "p", producerReady: true, topicEpoch: 3 });
    expect(await request).toMatchObject({ producerName: "p", topicEpoch: 3 });
    expect(queued).toBe(1);
  });

  it("return bytes that outlive the read buffer", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const request = connection.request("PRODUCER", { topic: "t", producerId: 0 });
    await reactions();
    const { requestId } = broker.peer.last("PRODUCER");
    const schemaVersion = Buffer.from([0, 0, 0, 0, 0, 0, 0, 7]);
    const chunk = encodeCommand("PRODUCER_SUCCESS", { requestId, producerName: "p", schemaVersion });
    broker.peer.sendBytes(chunk);
    chunk.fill(0xff);
    expect(Buffer.from((await request).schemaVersion ?? [])).toEqual(schemaVersion);
  });
});

describe("dispatch", () => {
  it("routes frames to a producer by id", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const events: unknown[] = [];
    connection.attachProducer(7, producerHandler(events));
    broker.peer.send("SEND_RECEIPT", { producerId: 7, sequenceId: 3, messageId: { ledgerId: 1, entryId: 2 } });
    broker.peer.send("SEND_RECEIPT", { producerId: 8, sequenceId: 4 });
    broker.peer.send("SEND_ERROR", { producerId: 7, sequenceId: 5, error: 2, message: "disk" });
    broker.peer.send("TOPIC_MIGRATED", { resourceId: 7, resourceType: 0, brokerServiceUrl: "pulsar://new:6650" });
    broker.peer.send("CLOSE_PRODUCER", { producerId: 7, requestId: -1, assignedBrokerServiceUrl: "pulsar://b:6650" });
    broker.peer.send("SEND_RECEIPT", { producerId: 7, sequenceId: 6 });
    expect(events).toEqual([
      ["receipt", 3],
      ["error", 5, 2],
      ["migrated", "pulsar://new:6650"],
      ["closed by broker", { brokerServiceUrl: "pulsar://b:6650", brokerServiceUrlTls: undefined }],
    ]);
  });

  it("routes events to a consumer by id", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const events: unknown[] = [];
    connection.attachConsumer(2, consumerHandler(events));
    broker.peer.send("ACTIVE_CONSUMER_CHANGE", { consumerId: 2, isActive: true });
    broker.peer.send("REACHED_END_OF_TOPIC", { consumerId: 2 });
    broker.peer.send("CLOSE_CONSUMER", { consumerId: 2, requestId: -1 });
    broker.peer.send("REACHED_END_OF_TOPIC", { consumerId: 2 });
    expect(events).toEqual([["active", true], ["end of topic"], ["closed by broker", undefined]]);
  });

  it("continues after a handler throws", async () => {
    const { connection, broker, logged } = await ConnectionFixture.open();
    const events: unknown[] = [];
    const handler = producerHandler(events);
    connection.attachProducer(1, {
      ...handler,
      onSendReceipt: () => {
        throw new Error("a defect");
      },
    });
    broker.peer.send("SEND_RECEIPT", { producerId: 1, sequenceId: 0 });
    broker.peer.send("SEND_ERROR", { producerId: 1, sequenceId: 1, error: 0, message: "" });
    expect(events).toEqual([["error", 1, 0]]);
    expect(logged).toHaveLength(1);
    expect(connection.isOpen).toBe(true);
  });

  it("routes topic list updates to a watcher until it is detached", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const events: unknown[] = [];
    connection.attachWatcher(3, {
      onTopicListUpdate: ({ newTopics, deletedTopics }) => events.push([newTopics, deletedTopics]),
      onConnectionClosed: ({ code }) => events.push(code),
    });
    const update = { newTopics: ["a"], deletedTopics: ["b"], topicsHash: "0" };
    broker.peer.send("WATCH_TOPIC_UPDATE", { watcherId: 3, ...update });
    broker.peer.send("WATCH_TOPIC_UPDATE", { watcherId: 4, ...update });
    connection.detachWatcher(3);
    broker.peer.send("WATCH_TOPIC_UPDATE", { watcherId: 3, ...update });
    expect(events).toEqual([[["a"], ["b"]]]);
  });

  it("notifies every handler once on close, even if one throws", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const events: unknown[] = [];
    connection.attachProducer(1, {
      ...producerHandler([]),
      onConnectionClosed: () => {
        throw new Error("a defect");
      },
    });
    connection.attachProducer(2, producerHandler(events));
    connection.attachConsumer(1, consumerHandler(events));
    connection.attachWatcher(1, {
      onTopicListUpdate: () => {},
      onConnectionClosed: ({ code }) => events.push(["connection closed", code]),
    });
    broker.peer.close();
    connection.close();
    expect(events).toEqual([
      ["connection closed", "NOT_CONNECTED"],
      ["connection closed", "NOT_CONNECTED"],
      ["connection closed", "NOT_CONNECTED"],
    ]);
  });

  it.each([
    ["CONNECTED", encodeCommand("CONNECTED", { serverVersion: "again" })],
    ["FLOW", encodeCommand("FLOW", { consumerId: 1, messagePermits: 1 })],
    ["LOOKUP", encodeCommand("LOOKUP", { topic: "t", requestId: 1 })],
    [
      "SEND",
      encodeSendFrame(
        { producerId: 1, sequenceId: 0 },
        { producerName: "p", sequenceId: 0, publishTime: 0 },
        Buffer.from("x"),
      ),
    ],
  ])("closes the connection on an unexpected %s", async (_type, frame) => {
    const { broker, ends } = await ConnectionFixture.open();
    broker.peer.sendBytes(frame);
    expect(ends[0]).toMatchObject({ code: "CONNECT", message: expect.stringMatching(/protocol error/) });
    expect(broker.peer.isDestroyed).toBe(true);
  });
});

describe("writing", () => {
  it("sends the frames of one tick together", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    const before = broker.peer.flushes;
    for (let id = 1; id <= 10; id++) connection.write(encodeCommand("FLOW", { consumerId: id, messagePermits: 1 }));
    await Promise.resolve();
    connection.write(encodeCommand("FLOW", { consumerId: 11, messagePermits: 1 }));
    await reactions();
    expect(broker.peer.commands("FLOW").map(({ consumerId }) => consumerId)).toEqual([
      1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11,
    ]);
    expect(broker.peer.flushes).toBeLessThanOrEqual(before + 2);
  });

  it("drops frames after close", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    connection.close();
    expect(connection.write(encodeCommand("PING", {}))).toBe(true);
    await reactions();
    expect(broker.peer.commands("PING")).toHaveLength(0);
  });
});

describe("keep-alive", () => {
  it("responds to PING immediately", async () => {
    const { broker } = await ConnectionFixture.open();
    broker.peer.send("PING", {});
    await reactions();
    expect(broker.peer.commands("PONG")).toHaveLength(1);
  });

  it("pings a silent peer and disconnects one interval later", async () => {
    const { broker, clock, ends } = await ConnectionFixture.open();
    await clock.advance(30_000);
    expect(broker.peer.commands("PING")).toHaveLength(1);
    await clock.advance(29_999);
    expect(ends).toEqual([]);
    await clock.advance(1);
    expect(ends[0]).toMatchObject({ code: "NOT_CONNECTED", message: expect.stringMatching(/waiting for a PONG/) });
  });

  it("closes a half-open connection on which only PINGs arrive", async () => {
    const { broker, clock, ends } = await ConnectionFixture.open();
    await clock.advance(30_000);
    broker.peer.send("PING", {});
    await clock.advance(30_000);
    expect(ends).toMatchObject([{ code: "NOT_CONNECTED" }]);
  });

  it("stays open while a long frame arrives, and closes once it stops", async () => {
    const { broker, clock, ends } = await ConnectionFixture.open();
    const frame = encodeCommand("ERROR", { requestId: 7, error: 0, message: "x".repeat(1000) });
    for (let part = 0; part < 5; part++) {
      await clock.advance(30_000);
      broker.peer.sendBytes(frame.subarray(100 * part, 100 * (part + 1)));
    }
    expect(ends).toEqual([]);
    await clock.advance(60_000);
    expect(ends).toMatchObject([{ code: "NOT_CONNECTED" }]);
  });

  it("closes a half-open connection on which PINGs arrive in parts", async () => {
    const { broker, clock, ends } = await ConnectionFixture.open();
    await clock.advance(30_000);
    for (const byte of encodeCommand("PING", {})) broker.peer.sendBytes(Uint8Array.of(byte));
    await clock.advance(30_000);
    expect(ends).toMatchObject([{ code: "NOT_CONNECTED" }]);
  });

  it("stays open while other frames arrive", async () => {
    const { broker, clock, ends } = await ConnectionFixture.open();
    for (let round = 0; round < 5; round++) {
      await clock.advance(30_000);
      broker.peer.send("SEND_RECEIPT", { producerId: 1, sequenceId: round });
    }
    expect(ends).toEqual([]);
    expect(broker.peer.commands("PING")).toHaveLength(5);
  });
});

describe("PING", () => {
  it("opens the upload window only with the PONG for the window's own PING", async () => {
    const { broker, clock, connection } = await ConnectionFixture.open();
    await clock.advance(30_000);
    connection.uploadWindow?.onWritten(100_000, 30_000);
    const isFullAfterPong = (): boolean | undefined => {
      broker.peer.send("PONG", {});
      return connection.uploadWindow?.isFull;
    };
    expect([isFullAfterPong(), isFullAfterPong()]).toEqual([true, false]);
  });

  it("gets no PONG while the write queue is full", async () => {
    const { broker } = await ConnectionFixture.open();
    broker.peer.queuedBytes = 1024 * 1024;
    for (let count = 0; count < 1000; count++) broker.peer.send("PING", {});
    await reactions();
    expect(broker.peer.commands("PONG")).toHaveLength(0);
    broker.peer.queuedBytes = 0;
    broker.peer.send("PING", {});
    await reactions();
    expect(broker.peer.commands("PONG")).toHaveLength(1);
  });
});

describe("closing", () => {
  it("clears the timers of pending requests", async () => {
    const { connection, clock, broker, ends } = await ConnectionFixture.open();
    const request = connection.request("LOOKUP", { topic: "t" });
    request.catch(() => {});
    connection.close();
    connection.close();
    await expect(request).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    expect(clock.pendingTimers).toBe(0);
    expect(broker.peer.isDestroyed).toBe(true);
    expect(ends).toHaveLength(1);
  });

  it("cancels a handshake in progress", async () => {
    const fixture = new ConnectionFixture();
    fixture.broker.connected = undefined;
    const opened = fixture.connection.open();
    opened.catch(() => {});
    await reactions();
    fixture.connection.close();
    await expect(opened).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    expect(fixture.clock.pendingTimers).toBe(0);
  });
});

describe("TooManyRequests responses", () => {
  const reject = async ({ connection, broker }: ConnectionFixture, error: number): Promise<void> => {
    const answer = connection.request("LOOKUP", { topic: "t" });
    await reactions();
    const { requestId } = broker.peer.last("LOOKUP");
    broker.peer.send("ERROR", { requestId, error, message: "busy" });
    await expect(answer).rejects.toMatchObject({ message: expect.stringContaining("busy") });
  };

  it("close the connection at the limit, after rejecting the last request", async () => {
    const fixture = await ConnectionFixture.open();
    await reject(fixture, ServerError.TooManyRequests);
    await reject(fixture, ServerError.TooManyRequests);
    expect(fixture.connection.isOpen).toBe(true);
    await reject(fixture, ServerError.TooManyRequests);
    expect(fixture.connection.isOpen).toBe(false);
    expect(fixture.ends).toMatchObject([{ code: "NOT_CONNECTED", cause: { code: "TOO_MANY_REQUESTS" } }]);
  });

  it("are counted only for lookups", async () => {
    const { connection, broker } = await ConnectionFixture.open();
    for (let requestId = 0; requestId < 5; requestId++) {
      const request = connection.request("GET_TOPICS_OF_NAMESPACE", { namespace: "a/b" });
      broker.peer.send("ERROR", { requestId, error: ServerError.TooManyRequests, message: "" });
      await expect(request).rejects.toMatchObject({ code: "TOO_MANY_REQUESTS" });
    }
    expect(connection.isOpen).toBe(true);
  });

  it("are counted per minute, excluding other errors", async () => {
    const fixture = await ConnectionFixture.open();
    for (let round = 0; round < 6; round++) {
      await reject(fixture, ServerError.TooManyRequests);
      await reject(fixture, ServerError.MetadataError);
      const { broker, clock } = fixture;
      for (let waited = 0; waited < 60_000; waited += 20_000) {
        await clock.advance(20_000);
        broker.peer.send("PONG", {});
      }
    }
    expect(fixture.connection.isOpen).toBe(true);
  });
});

it.each([
  [undefined, 1],
  [1, 0],
])("calls onSuccess synchronously, unless the response has an error (%s)", async (error, expected) => {
  const { connection, broker } = await ConnectionFixture.open();
  let calls = 0;
  connection.request("ACK", { consumerId: 0, ackType: 0 }, { onSuccess: () => calls++ }).catch(() => {});
  await reactions();
  broker.peer.send("ACK_RESPONSE", { consumerId: 0, requestId: broker.peer.last("ACK").requestId, error });
  expect(calls).toBe(expected);
});
