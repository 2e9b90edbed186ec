import { describe, expect, it } from "vitest";
import { FakeBroker, outcomes, send } from "./producer-fixture.ts";

const KEY_BASED = { batchingType: "KeyBased" } as const;

describe("key-based batching", () => {
  // Deduplication would drop a batch whose sequence id is lower than the previous one.
  it("builds one batch per key and sends them in order of last sequence id", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(KEY_BASED);
    const sends = ["a", "b", "c", "b", "a", "b"].map((key, index) => send(producer, { key, value: `${key}${index}` }));
    await broker.clock.advance(1);
    const written = broker.connection.sends();
    expect(written.map(({ messages }) => messages.map(({ text }) => text))).toEqual([
      ["c2"],
      ["a0", "a4"],
      ["b1", "b3", "b5"],
    ]);
    expect(written.map(({ sequenceId, metadata }) => [sequenceId, metadata.sequenceId, metadata.partitionKey])).toEqual(
      [
        [2, 2, "c"],
        [4, 4, "a"],
        [5, 5, "b"],
      ],
    );
    expect(written.map(({ highestSequenceId }) => highestSequenceId)).toEqual([undefined, 4, 5]);
    broker.connection.receiptAll();
    expect(await outcomes(sends)).toEqual(sends.map(() => "sent"));
    expect((await sends[4])?.batchIndex).toBe(1);
    expect(producer.lastSequenceId).toBe(5n);
  });

  it("prefers the ordering key, and distinguishes string and binary keys", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(KEY_BASED);
    send(producer, { key: "a", orderingKey: Buffer.from("o"), value: "1" }).catch(() => {});
    send(producer, { key: "b", orderingKey: Buffer.from("o"), value: "2" }).catch(() => {});
    send(producer, { key: Buffer.from("a"), value: "3" }).catch(() => {});
    send(producer, { key: Buffer.from("a").toString("base64"), value: "4" }).catch(() => {});
    send(producer, { value: "5" }).catch(() => {});
    await broker.clock.advance(1);
    expect(broker.connection.sends().map(({ messages }) => messages.map(({ text }) => text))).toEqual([
      ["1", "2"],
      ["3"],
      ["4"],
      ["5"],
    ]);
  });

  it("uses a custom batcher and rejects only the messages it fails on", async () => {
    const broker = new FakeBroker();
    const batcher = ({
      properties,
    }: {
      readonly properties?: Readonly<Record<string, string>> | undefined;
    }): string => {
      if (properties === undefined) throw new Error("no tenant");
      return properties["tenant"] as string;
    };
    const producer = await broker.create({ batcher });
    const tenants = [{ tenant: "a" }, { tenant: "b" }, undefined, {}, { tenant: "a" }];
    const sends = tenants.map((properties, index) => send(producer, { value: String(index), properties }));
    await broker.clock.advance(1);
    expect(broker.connection.sends().map(({ messages }) => messages.map(({ text }) => text))).toEqual([
      ["1"],
      ["0", "4"],
    ]);
    broker.connection.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "sent", "INVALID_MESSAGE", "INVALID_MESSAGE", "sent"]);
  });

  it("applies its limits across all keys", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ ...KEY_BASED, batchingMaxMessages: 3, batchingMaxBytes: 10 });
    for (const key of ["a", "b", "c"]) send(producer, { key, value: "1" }).catch(() => {});
    expect(broker.connection.texts()).toEqual(["1", "1", "1"]);
    for (const key of ["a", "b"]) send(producer, { key, value: "123456" }).catch(() => {});
    expect(broker.connection.texts().slice(3)).toEqual(["123456"]);
  });

  it("resends batches in the same order after a reconnect", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(KEY_BASED);
    const sends = ["a", "b", "a"].map((key) => send(producer, { key, value: key }));
    await broker.clock.advance(1);
    const first = broker.connection.frames;
    broker.connection.close();
    const connection = await broker.reconnect();
    expect(connection.frames).toEqual(first);
    connection.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "sent", "sent"]);
  });
});

it("applies a lower size limit to the open batches after a reconnect", async () => {
  const broker = new FakeBroker();
  const producer = await broker.create({ batchingType: "KeyBased", batchingMaxPublishDelayMs: 1000 });
  const message = { key: "a", value: "x".repeat(6000) };
  const first = send(producer, message);
  broker.prepare = (connection) => {
    connection.maxMessageSizeBytes = 10_000;
  };
  broker.connection.close();
  await broker.reconnect();
  const second = send(producer, message);
  await broker.clock.advance(1000);
  broker.connection.receiptAll();
  await expect(Promise.all([first, second])).resolves.toHaveLength(2);
});
