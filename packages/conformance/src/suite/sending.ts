import type { MessageId, Producer, PulsarClient } from "@pulsewire/client";
import { sendAll } from "./receiving.ts";

/** Creates a producer whose publish delay is so long that only a full batch or a flush triggers a send. */
export async function createBatchProducer(client: PulsarClient, topic: string): Promise<Producer<Uint8Array>> {
  return await client.createProducer({ topic, batchingMaxPublishDelayMs: 10_000 });
}

/** Sends the strings as one batch and returns their ids. */
export async function sendBatch(producer: Producer<Uint8Array>, values: readonly string[]): Promise<MessageId[]> {
  const ids = Promise.all(values.map((value) => producer.send({ value: Buffer.from(value) })));
  await producer.flush();
  return await ids;
}

/** Sends the strings unbatched, with a temporary producer. */
export async function publish(client: PulsarClient, topic: string, values: readonly string[]): Promise<void> {
  const producer = await client.createProducer({ topic, batchingEnabled: false });
  await sendAll(producer, values);
  await producer.close();
}

/** Sends the values with the same key and flushes. `null` is a tombstone. */
export async function sendKeyed(
  producer: Producer<Uint8Array>,
  values: readonly (string | null)[],
): Promise<MessageId[]> {
  const sent = Promise.all(
    values.map((value) => producer.send({ key: "k", value: value === null ? null : Buffer.from(value) })),
  );
  await producer.flush();
  return await sent;
}
