// @module-tag long-on-pulsar
import { encodeCommand, encodeMessageMetadata, serverErrorName } from "@pulsewire/protocol";
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { encodeRawFrame } from "../../../src/raw/raw-frame.ts";
import { createProducer, producerError } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("protocol: producers", (behaviour) => {
  behaviour("assigns a name, but no sequence id or schema version", async ({ connectRaw, topic }) => {
    const { success } = await createProducer(await connectRaw(), topic);
    expect(success.producerName).toMatch(/^standalone-\d+-\d+$/u);
    expect(success.lastSequenceId).toBe(-1);
    expect(success.schemaVersion ?? Buffer.alloc(0)).toHaveLength(0);
    expect(success.producerReady).not.toBe(false);
  });

  behaviour("generates unique names", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await createProducer(client, topic);
    const second = await createProducer(client, topic);
    expect(first.success.producerName).not.toBe(second.success.producerName);
  });

  behaviour("keeps a requested name", async ({ connectRaw, topic }) => {
    const { success } = await createProducer(await connectRaw(), topic, { producerName: "p" });
    expect(success.producerName).toBe("p");
  });

  behaviour("rejects a name in use with ProducerBusy", async ({ connectRaw, topic }) => {
    await createProducer(await connectRaw(), topic, { producerName: "p" });
    const other = await connectRaw();
    expect(await producerError(other, topic, { producerName: "p" })).toBe("ProducerBusy");
  });

  behaviour("rejects a name in use even with a higher epoch", async ({ connectRaw, topic }) => {
    await createProducer(await connectRaw(), topic, { producerName: "p", epoch: 0 });
    const other = await connectRaw();
    const refused = producerError(other, topic, { producerName: "p", epoch: 5, userProvidedProducerName: false });
    expect(await refused).toBe("ProducerBusy");
  });

  behaviour("accepts a repeated PRODUCER with the same id", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const { success, producerId } = await createProducer(client, topic);
    const again = await client.ask("PRODUCER", { topic, producerId }, "PRODUCER_SUCCESS");
    expect([again.producerName, again.lastSequenceId]).toEqual([success.producerName, -1]);
  });

  behaviour("returns receipts in send order", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    for (let index = 0; index < 50; index++) producer.write(`m-${index}`);
    const order: unknown[] = [];
    while (order.length < 50) order.push((await client.expect("SEND_RECEIPT")).body.sequenceId);
    expect(order).toEqual(Array.from({ length: 50 }, (_, index) => index));
  });

  behaviour("assigns consecutive entry ids", async ({ connectRaw, topic }) => {
    const producer = await createProducer(await connectRaw(), topic);
    const ids = await producer.sendAll(["a", "b", "c"]);
    expect(ids.map(({ entryId }) => entryId)).toEqual([0, 1, 2]);
    expect(new Set(ids.map(({ ledgerId }) => ledgerId)).size).toBe(1);
  });

  behaviour("accepts out-of-order sequence ids without deduplication", async ({ connectRaw, topic }) => {
    const producer = await createProducer(await connectRaw(), topic);
    for (const sequenceId of [7, 3, 3]) {
      const receipt = await producer.send("x", { send: { sequenceId } });
      expect(receipt.messageId?.entryId).toBeGreaterThanOrEqual(0);
    }
  });

  behaviour("closes the connection on a SEND from an unknown producer", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    producer.write("x", { send: { producerId: 4711 } });
    await client.untilClosed();
  });

  behaviour("responds to CLOSE_PRODUCER after all receipts", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    for (let index = 0; index < 20; index++) producer.write("x");
    await producer.close();
    expect(client.pendingTypes.filter((type) => type === "SEND_RECEIPT")).toHaveLength(20);
  });

  behaviour("accepts CLOSE_PRODUCER for an unknown producer", async ({ connectRaw }) => {
    const client = await connectRaw();
    await client.ask("CLOSE_PRODUCER", { producerId: 4711 }, "SUCCESS");
  });

  behaviour("releases a name when its producer closes", async ({ connectRaw, topic }) => {
    const first = await createProducer(await connectRaw(), topic, { producerName: "p" });
    await first.close();
    await createProducer(await connectRaw(), topic, { producerName: "p" });
  });

  behaviour("releases a name when its connection closes", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { producerName: "p" });
    await client.close();
    const other = await connectRaw();
    await createProducer(other, topic, { producerName: "p" });
  });

  behaviour("accepts and delivers a message without a checksum", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(1);
    const producer = await createProducer(client, topic);
    const command = encodeCommand("SEND", { producerId: producer.producerId, sequenceId: 0 }).subarray(8);
    const metadata = encodeMessageMetadata(producer.metadata(0));
    client.sendBytes(encodeRawFrame(command, metadata, Buffer.from("bare")));
    await producer.receipt(0);
    const { entry, texts } = await consumer.next();
    expect([entry.checksum, texts]).toEqual([undefined, ["bare"]]);
  });

  behaviour("returns SEND_ERROR for a bad checksum and accepts the next SEND", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    const command = encodeCommand("SEND", { producerId: producer.producerId, sequenceId: 7 }).subarray(8);
    const metadata = encodeMessageMetadata(producer.metadata(7));
    client.sendBytes(encodeRawFrame(command, metadata, Buffer.from("bad"), 0xbad));
    const { body } = await client.expect("SEND_ERROR");
    expect([body.sequenceId, serverErrorName(body.error)]).toEqual([7, "ChecksumError"]);
    await producer.send("good");
  });

  behaviour("accepts a payload slightly over the size limit", async ({ connectRaw, topic }) => {
    const producer = await createProducer(await connectRaw(), topic);
    await producer.send(Buffer.alloc(5_242_880 + 1000));
  });

  behaviour("closes the connection on a frame over the limit plus padding", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    producer.write(Buffer.alloc(5_242_880 + 11_000));
    await client.untilClosed();
    expect(client.pendingTypes).not.toContain("SEND_RECEIPT");
  });

  behaviour("retains new messages on the initial subscription", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic, { initialSubscriptionName: "first" });
    expect(await admin.topics.getSubscriptions(topic)).toEqual(["first"]);
    await producer.send("kept");
    const consumer = await subscribe(client, topic, { subscription: "first" });
    consumer.flow(1);
    expect((await consumer.next()).texts).toEqual(["kept"]);
  });

  behaviour("delivers metadata unchanged", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(1);
    const producer = await createProducer(client, topic);
    const metadata = {
      producerName: "another producer",
      publishTime: 1_700_000_000_000,
      eventTime: 5,
      properties: [{ key: "k", value: "v" }],
      partitionKey: "pk",
      orderingKey: Buffer.from("ok"),
      replicateTo: ["__local__"],
    };
    await producer.send("x", { metadata });
    expect((await consumer.next()).entry.metadata).toMatchObject(metadata);
  });

  behaviour("preserves a null payload", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(1);
    await (await createProducer(client, topic)).send("", { metadata: { nullValue: true } });
    const { entry } = await consumer.next();
    expect([entry.metadata.nullValue, entry.payload.length]).toEqual([true, 0]);
  });
});
