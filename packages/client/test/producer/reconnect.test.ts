import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { NotConnectedError } from "../../src/errors.ts";
import { Schema } from "../../src/schema/schema.ts";
import { brokerError, outcome } from "../test-kit.ts";
import { FakeBroker, outcomes, send } from "./producer-fixture.ts";

describe("a producer that loses its connection", () => {
  it("resends pending messages unchanged and in order, before new ones", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sends = ["a", "b", "c"].map((value) => send(producer, { value }));
    const first = broker.connection;
    first.receipt(0);
    first.close();
    sends.push(send(producer, { value: "d" }));
    expect(producer.state).toBe("reconnecting");
    const second = await broker.reconnect();
    sends.push(send(producer, { value: "e" }));
    expect(second.texts()).toEqual(["b", "c", "d", "e"]);
    expect(second.sends().map((send) => send.sequenceId)).toEqual([1, 2, 3, 4]);
    expect(second.frames[0]).toEqual(first.frames[1]);
    second.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "sent", "sent", "sent", "sent"]);
  });

  it("resends after the broker closes the producer", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sent = send(producer, { value: "a" });
    broker.connection.closeProducer();
    const later = send(producer, { value: "b" });
    const second = await broker.reconnect();
    expect(second.texts()).toEqual(["a", "b"]);
    second.receiptAll();
    expect(await outcomes([sent, later])).toEqual(["sent", "sent"]);
  });

  it("backs off further after each out-of-order receipt", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    void send(producer, { value: "a" });
    for (const delayMs of [100, 200, 400]) {
      const { length } = broker.connections;
      broker.connection.receipt(5);
      expect(producer.state).toBe("reconnecting");
      await broker.clock.advance(delayMs - 1);
      expect(broker.connections).toHaveLength(length);
      await broker.clock.advance(1);
      expect(broker.connections).toHaveLength(length + 1);
    }
  });

  it("follows the broker's redirect hint immediately", async () => {
    const broker = new FakeBroker();
    await broker.create();
    const hint = { brokerServiceUrl: "pulsar://other:6650" };
    broker.connection.closeProducer(hint);
    await broker.clock.advance(0);
    expect(broker.hints).toEqual([undefined, hint]);
  });

  it("follows a topic migration once the broker closes the producer", async () => {
    const broker = new FakeBroker();
    await broker.create();
    const urls = { brokerServiceUrl: "pulsar://green:6650" };
    broker.connection.migrate(urls);
    broker.connection.closeProducer();
    await broker.clock.advance(0);
    broker.connection.close();
    await broker.clock.advance(1000);
    // The migration is permanent: later lookups also use the new cluster.
    expect(broker.clusters).toEqual([undefined, urls, urls]);
    expect(broker.hints).toEqual([undefined, undefined, undefined]);
  });

  it("needs no schema from the old cluster after a topic migration", async () => {
    const broker = new FakeBroker();
    const lookUp = vi.spyOn(broker.context.lookup, "schema").mockResolvedValue(undefined);
    const producer = await broker.create({ schema: Schema.json({ validator: z.string() }) });
    lookUp.mockRejectedValue(new NotConnectedError("the old cluster is shut down"));
    broker.connection.migrate({ brokerServiceUrl: "pulsar://green:6650" });
    broker.connection.closeProducer();
    await broker.clock.advance(1000);
    expect([producer.state, broker.clusters.length]).toEqual(["ready", 2]);
  });

  it("follows a topic migration that arrives instead of a PRODUCER response", async () => {
    const broker = new FakeBroker();
    const urls = { brokerServiceUrl: "pulsar://green:6650" };
    broker.prepare = (connection) => {
      if (broker.connections.length > 0) return;
      connection.producerAnswer = "never";
      setImmediate(() => connection.migrate(urls));
    };
    const producer = await broker.create();
    expect(producer.state).toBe("ready");
    expect(broker.clusters).toEqual([undefined, urls]);
  });

  it("reuses its generated name with a higher epoch", async () => {
    const broker = new FakeBroker();
    const { name } = await broker.create({ properties: { team: "a" } });
    const [first] = broker.connection.producerRequests;
    broker.connection.close();
    const [second] = (await broker.reconnect()).producerRequests;
    expect(first).toMatchObject({ producerName: name, epoch: 0, userProvidedProducerName: false });
    expect(first?.metadata).toEqual([{ key: "team", value: "a" }]);
    expect(second).toMatchObject({ producerName: name, epoch: 1, userProvidedProducerName: false });
  });

  it("keeps its sequence ids when the broker reports a lower one after a reconnect", async () => {
    const broker = new FakeBroker();
    broker.prepare = (connection) => {
      connection.producerAnswer = { lastSequenceId: 41 };
    };
    const producer = await broker.create({ name: "mine", batchingEnabled: false });
    expect(producer.lastSequenceId).toBe(41n);
    void send(producer, { value: "a" });
    broker.connection.receipt(42);
    expect(producer.lastSequenceId).toBe(42n);
    broker.connection.close();
    const second = await broker.reconnect();
    void send(producer, { value: "b" });
    expect(second.sends().map((send) => send.sequenceId)).toEqual([43]);
  });

  it("ignores receipts for entries that were not written on this connection yet", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sent = send(producer, { value: "a" });
    const first = broker.connection;
    first.closeProducer();
    first.receipt(0);
    expect(await outcome(sent)).toBe("pending");
  });

  it("ignores a stale receipt and reconnects after one that skips an entry", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sends = ["a", "b", "c"].map((value) => send(producer, { value }));
    const first = broker.connection;
    first.receipt(0);
    first.receipt(0);
    expect(producer.state).toBe("ready");
    first.receipt(2);
    expect(producer.state).toBe("reconnecting");
    expect(first.hasProducer).toBe(false);
    const second = await broker.reconnect();
    expect(second.texts()).toEqual(["b", "c"]);
    second.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "sent", "sent"]);
  });

  it("resolves with an id of -1:-1 when the broker dropped a duplicate", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sent = send(producer, { value: "a" });
    broker.connection.close();
    (await broker.reconnect()).receipt(0, -1, -1);
    const id = await sent;
    expect([id.ledgerId, id.entryId]).toEqual([-1n, -1n]);
  });

  it("rejects a new message that the broker dropped as a duplicate", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sent = send(producer, { value: "a" });
    broker.connection.receipt(0, -1, -1);
    await expect(sent).rejects.toThrow("may not have stored this message");
    expect(producer.lastSequenceId).toBe(-1n);
  });

  it.each([
    [0, "sent"],
    [1, "BROKER_PERSISTENCE"],
  ])("trusts a duplicate receipt only if it has written the broker's last id (%i)", async (lastSequenceId, result) => {
    const broker = new FakeBroker();
    const producer = await broker.create({ name: "mine", batchingEnabled: false });
    const sent = send(producer, { value: "written" });
    broker.prepare = (connection) => {
      connection.producerAnswer = { lastSequenceId };
    };
    broker.connection.close();
    void send(producer, { value: "queued" });
    (await broker.reconnect()).receipt(0, -1, -1);
    expect(await outcomes([sent])).toEqual([result]);
  });

  it("trusts a duplicate receipt for its first message, whose id follows an earlier run's", async () => {
    const broker = new FakeBroker();
    let lastSequenceId = 41;
    broker.prepare = (connection) => {
      connection.producerAnswer = { lastSequenceId };
    };
    const producer = await broker.create({ name: "mine", batchingEnabled: false });
    broker.connection.close();
    const sent = send(producer, { value: "a" });
    await broker.reconnect();
    await broker.clock.advance(1000);
    lastSequenceId = 42;
    broker.connection.close();
    (await broker.reconnect()).receipt(42, -1, -1);
    expect(await outcomes([sent])).toEqual(["sent"]);
  });

  it("skips the sequence ids that another producer of the same name used meanwhile", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ name: "mine", batchingEnabled: false });
    broker.prepare = (connection) => {
      connection.producerAnswer = { lastSequenceId: 41 };
    };
    broker.connection.close();
    const second = await broker.reconnect();
    void send(producer, { value: "a" });
    expect(second.sends().map((send) => send.sequenceId)).toEqual([42]);
  });

  // Otherwise the broker would close the connection on every resend of the oversized frame.
  it("rejects messages that exceed the new broker's lower limit, and sends the rest", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sends = ["a", "x".repeat(100_000), "b"].map((value) => send(producer, { value }));
    broker.prepare = (connection) => {
      connection.maxMessageSizeBytes = 50_000;
    };
    broker.connection.close();
    const second = await broker.reconnect();
    expect(second.texts()).toEqual(["a", "b"]);
    second.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "MESSAGE_TOO_BIG", "sent"]);
  });

  it("pauses on socket backpressure and resumes on drain", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    broker.connection.isWritable = false;
    const sends = ["a", "b", "c"].map((value) => send(producer, { value }));
    expect(broker.connection.texts()).toEqual(["a"]);
    broker.connection.isWritable = true;
    broker.connection.drain();
    expect(broker.connection.texts()).toEqual(["a", "b", "c"]);
    broker.connection.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "sent", "sent"]);
  });

  it("ignores backpressure from the previous connection", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const first = broker.connection;
    first.isWritable = false;
    void send(producer, { value: "a" });
    void send(producer, { value: "b" });
    first.close();
    const second = await broker.reconnect();
    expect(second.texts()).toEqual(["a", "b"]);
    first.drain();
    expect(second.texts()).toEqual(["a", "b"]);
  });

  it("reports its state changes after they are complete", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    const seen: string[] = [];
    producer.on("stateChange", ({ state, error }) => {
      seen.push(`${state} ${producer.state} ${error?.code ?? ""}`);
      throw new Error("a listener that throws");
    });
    broker.connection.close(new NotConnectedError("gone"));
    expect(seen).toEqual([]);
    await broker.reconnect();
    await producer.close();
    await outcome(Promise.resolve());
    expect(seen).toEqual([
      "reconnecting reconnecting NOT_CONNECTED",
      "ready ready ",
      "closing closing ",
      "closed closed ",
    ]);
  });

  it("rejects everything and stops trying when the topic is terminated", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    const pending = send(producer, { value: "a" });
    broker.prepare = (connection) => {
      connection.producerAnswer = brokerError("TopicTerminatedError");
    };
    broker.connection.closeProducer();
    await broker.reconnect();
    expect(producer.state).toBe("failed");
    expect(await outcomes([pending, send(producer, { value: "b" }), producer.flush()])).toEqual([
      "TOPIC_TERMINATED",
      "TOPIC_TERMINATED",
      "TOPIC_TERMINATED",
    ]);
    const attempts = broker.connections.length;
    await broker.clock.advance(120_000);
    expect(broker.connections).toHaveLength(attempts);
    await producer.close();
  });
});
