import type { Consumer, Message, Producer, PulsarClient, Reader } from "@pulsewire/client";

/** Timeout for an expected message. */
const receiveTimeoutMs = 20_000;

/** How long to wait before concluding that no message will arrive. */
const quietPeriodMs = 300;

export async function receive<T>(
  consumer: Consumer<T>,
  count: number,
  timeoutMs = receiveTimeoutMs,
): Promise<Message<T>[]> {
  const messages: Message<T>[] = [];
  while (messages.length < count) messages.push(await consumer.receive({ timeoutMs }));
  return messages;
}

export async function read<T>(reader: Reader<T>, count: number): Promise<Message<T>[]> {
  const messages: Message<T>[] = [];
  while (messages.length < count) messages.push(await reader.readNext({ timeoutMs: receiveTimeoutMs }));
  return messages;
}

/** Reads until `hasMessageAvailable()` returns false. */
export async function readAvailable<T>(reader: Reader<T>): Promise<Message<T>[]> {
  const messages: Message<T>[] = [];
  while (await reader.hasMessageAvailable()) messages.push(await reader.readNext({ timeoutMs: receiveTimeoutMs }));
  return messages;
}

/** Receives until no message arrives for `quietMs`. */
export async function receiveRest<T>(consumer: Consumer<T>, quietMs = quietPeriodMs): Promise<Message<T>[]> {
  const messages: Message<T>[] = [];
  for (;;) {
    try {
      messages.push(await consumer.receive({ timeoutMs: quietMs }));
    } catch (error) {
      if ((error as { readonly code?: unknown }).code === "TIMEOUT") return messages;
      throw error;
    }
  }
}

export function texts(messages: readonly Message<unknown>[]): string[] {
  return messages.map((message) => message.data.toString());
}

/** Returns `count` strings of the form `m-<n>`, starting at `from`. */
export function numbered(count: number, from = 0): string[] {
  return Array.from({ length: count }, (_, index) => `m-${String(from + index)}`);
}

/** Sends the strings concurrently and waits for all receipts. */
export async function sendAll(producer: Producer<Uint8Array>, values: readonly string[]): Promise<void> {
  await Promise.all(values.map((value) => producer.send({ value: Buffer.from(value) })));
}

/** Subscribes as `s`, from the earliest message. */
export async function subscribe(client: PulsarClient, topic: string, more: object = {}): Promise<Consumer<Uint8Array>> {
  return await client.subscribe({ topic, subscription: "s", subscriptionInitialPosition: "Earliest", ...more });
}
