// @module-tag long-on-pulsar
import { ServerError, SubType } from "@pulsewire/protocol";
import { expect } from "vitest";
import { type RawConsumer, subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const ten = ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9"];

/** Resubscribes and returns the payloads and ack sets of the remaining backlog. */
async function remaining(consumer: RawConsumer): Promise<(readonly [readonly string[], readonly unknown[]])[]> {
  await consumer.close();
  await consumer.resubscribe();
  consumer.flow(100);
  return (await consumer.receiveRest()).map(({ texts, ackSet }) => [texts, ackSet] as const);
}

onEachBroker("protocol: acknowledgement", (behaviour) => {
  behaviour("responds with the consumer id and no error", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    await (await createProducer(client, topic)).send("x");
    const { type, body } = await consumer.ack([(await consumer.next()).id]);
    expect(type).toBe("ACK_RESPONSE");
    expect(body).toMatchObject({ consumerId: consumer.consumerId });
    expect(body).not.toHaveProperty("error", expect.anything());
  });

  behaviour("does not respond without a request id", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const id = await (await createProducer(client, topic)).sendForId("x");
    client.send("ACK", { consumerId: consumer.consumerId, ackType: 0, messageId: [id] });
    await client.expectNone("ACK_RESPONSE");
  });

  behaviour("accepts several ids in one command", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c", "d"]);
    await consumer.ack(ids.filter((_, index) => index !== 1));
    expect(await remaining(consumer)).toEqual([[["b"], []]]);
  });

  behaviour("applies a cumulative ack to all earlier entries", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c", "d"]);
    await consumer.ackCumulative(ids[2] ?? { ledgerId: 0, entryId: 0 });
    expect(await remaining(consumer)).toEqual([[["d"], []]]);
  });

  behaviour("ignores a cumulative ack before the current position", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c", "d"]);
    await consumer.ackCumulative(ids[2] ?? { ledgerId: 0, entryId: 0 });
    await consumer.ackCumulative(ids[0] ?? { ledgerId: 0, entryId: 0 });
    expect(await remaining(consumer)).toEqual([[["d"], []]]);
  });

  for (const [name, subType] of [
    ["Shared", SubType.Shared],
    ["Key_Shared", SubType.Key_Shared],
  ] as const) {
    behaviour(`silently ignores a cumulative ack on ${name}`, async ({ connectRaw, topic }) => {
      const client = await connectRaw();
      const consumer = await subscribe(client, topic, { subType });
      const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
      const { body } = await consumer.ackCumulative(ids[1] ?? { ledgerId: 0, entryId: 0 });
      expect(body).not.toHaveProperty("error", expect.anything());
      expect(await remaining(consumer)).toHaveLength(2);
    });
  }

  behaviour("ignores a cumulative ack with several ids", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
    const { type } = await consumer.ack(ids, { ackType: 1 });
    expect(type).toBe("ACK_RESPONSE");
    expect(await remaining(consumer)).toHaveLength(2);
  });

  behaviour("accepts nonexistent ids without an error, before 5.0", async ({ connectRaw, topic, since }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const { type, body } = await consumer.ack([{ ledgerId: 999_999, entryId: 7 }]);
    expect(type).toBe("ACK_RESPONSE");
    const message: unknown = expect.stringContaining("Invalid mark deleted position");
    if (since("5.0")) expect(body).toMatchObject({ error: ServerError.UnknownError, message });
    else expect(body).not.toHaveProperty("error", expect.anything());
  });

  behaviour("does not respond to an unknown consumer", async ({ connectRaw }) => {
    const client = await connectRaw();
    const messageId = [{ ledgerId: 0, entryId: 0 }];
    client.sendRequest("ACK", { consumerId: 4711, ackType: 0, messageId });
    await client.barrier();
    await client.expectNone("ACK_RESPONSE");
  });

  behaviour("redelivers a partly acknowledged batch with its ack set", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const id = await (await createProducer(client, topic)).sendBatch(ten);
    await consumer.ack([{ ...id, ackSet: [1022] }]);
    expect(await remaining(consumer)).toEqual([[ten, [1022]]]);
  });

  behaviour("merges ack sets sent in any order in one command", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    const id = await (await createProducer(client, topic)).sendBatch(ten);
    const parts = [1023 & ~(1 << 9), 1023 & ~1, 1023 & ~(1 << 3)];
    await consumer.ack(parts.map((word) => ({ ...id, ackSet: [word] })));
    expect(await remaining(consumer)).toEqual([[ten, [502]]]);
  });

  behaviour("acknowledges a batch once all its messages are acknowledged", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    const id = await (await createProducer(client, topic)).sendBatch(["a", "b"]);
    await consumer.ack([{ ...id, ackSet: [2] }]);
    await consumer.ack([{ ...id, ackSet: [1] }]);
    expect(await remaining(consumer)).toEqual([]);
  });

  behaviour("acknowledges a whole batch when there is no ack set", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    await consumer.ack([await (await createProducer(client, topic)).sendBatch(ten)]);
    expect(await remaining(consumer)).toEqual([]);
  });

  behaviour("applies a cumulative ack inside a batch to earlier batches", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const producer = await createProducer(client, topic);
    await producer.sendBatch(ten);
    const id = await producer.sendBatch(ten);
    await consumer.ackCumulative({ ...id, ackSet: [960] });
    expect(await remaining(consumer)).toEqual([[ten, [960]]]);
  });

  behaviour("uses signed ack set words for batches of more than 64 messages", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    const seventy = Array.from({ length: 70 }, (_, index) => String(index));
    const id = await (await createProducer(client, topic)).sendBatch(seventy);
    await consumer.ack([{ ...id, ackSet: [-2, 63] }]);
    expect(await remaining(consumer)).toEqual([[seventy, [-2, 63]]]);
  });

  behaviour("updates the backlog in the topic statistics", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    await consumer.ack(ids.slice(0, 2));
    expect(await admin.topics.getStats(topic)).toMatchObject({ subscriptions: { s: { msgBacklog: 1 } } });
  });

  behaviour("keeps acknowledgements across a topic unload", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    const producer = await createProducer(client, topic);
    // Keep the mark-delete position fixed by leaving the first entry unacknowledged. On unload, Apache Pulsar may lose
    // the last second of mark-delete updates.
    await producer.sendBatch(["b", "c", "d"]);
    const ids = await producer.sendAll(["e", "f"]);
    await consumer.ack(ids);
    await admin.topics.unload(topic);
    await client.expect("CLOSE_CONSUMER");
    const again = await subscribe(client, topic, { subType: SubType.Shared });
    again.flow(10);
    expect((await again.receiveRest()).map(({ texts }) => texts)).toEqual([["b", "c", "d"]]);
  });
});
