// @module-tag long-on-pulsar
import { encodeCommand, encodeMessageMetadata } from "@pulsewire/protocol";
import { expect } from "vitest";
import { errorName } from "../../../src/raw/error-name.ts";
import { lookUp } from "../../../src/raw/look-up.ts";
import type { RawClient } from "../../../src/raw/raw-client.ts";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { encodeRawFrame } from "../../../src/raw/raw-frame.ts";
import { createProducer, type RawProducer } from "../../../src/raw/raw-producer.ts";
import { openTransaction } from "../../../src/raw/raw-transaction.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const wrongChecksum = 12_345;

function writeCorrupt(producer: RawProducer, sequenceId: number): void {
  const { producerId, client } = producer;
  const command = encodeCommand("SEND", { producerId, sequenceId }).subarray(8);
  const metadata = encodeMessageMetadata(producer.metadata(sequenceId));
  client.sendBytes(encodeRawFrame(command, metadata, Buffer.from("x"), wrongChecksum));
}

async function receipts(client: RawClient, sequenceIds: readonly number[]): Promise<void> {
  for (const wanted of sequenceIds) {
    await client.expect("SEND_RECEIPT", ({ sequenceId }) => sequenceId === wanted);
  }
}

onEachBroker("protocol: rejected sends", (behaviour) => {
  behaviour("stores the messages before and after one with a bad checksum", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    producer.write("a");
    writeCorrupt(producer, 77);
    producer.write("b");
    const { body } = await client.expect("SEND_ERROR");
    expect([body.sequenceId, body.error]).toEqual([77, 9]);
    await receipts(client, [0, 1]);
  });

  behaviour("takes the transaction id from the command, not the metadata", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic, { txnEnabled: true });
    const consumer = await subscribe(await connectRaw(), topic, { initialPosition: 1 });
    consumer.flow(10);
    const transaction = await openTransaction(client);
    await transaction.addTopics(topic);
    await producer.send("only in the metadata", { metadata: transaction.id });
    expect(await consumer.receiveTexts(1)).toEqual(["only in the metadata"]);
    await producer.send("only in the command", { send: transaction.id });
    await consumer.expectNone();
    await transaction.commit();
    expect(await consumer.receiveTexts(1)).toEqual(["only in the command"]);
  });

  behaviour("releases the id of a fenced producer", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { producerAccessMode: 1, producerId: 70 });
    await createProducer(await connectRaw(), topic, { producerAccessMode: 3 });
    const again = client.request("PRODUCER", { topic, producerId: 70, producerAccessMode: 1 });
    expect(await errorName(again)).toBe("ProducerFenced");
  });

  behaviour("returns TopicNotFound with an empty message for an out-of-range partition", async (context) => {
    const { admin, connectRaw, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = await connectRaw();
    const answer = await client.request("PARTITIONED_METADATA", { topic: `${topic}-partition-3` });
    expect(answer.body).toMatchObject({ error: 11, message: "" });
    await lookUp(client, `${topic}-partition-3`);
    const missing = { topic: `${topic}-partition-3`, consumerId: 1, subscription: "s", subType: 0 };
    expect((await client.request("SUBSCRIBE", missing)).body).toMatchObject({
      error: 11,
      message: `Topic ${topic}-partition-3 does not exist`,
    });
  });
});
