import type { MessageId, Producer, PulsarClient } from "@pulsewire/client";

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
