import type { Consumer } from "../../consumer/consumer.ts";
import type { Message } from "../../message.ts";
import type { Producer } from "../../producer/producer.ts";
import type { Reader } from "../../reader/reader.ts";
import { hasCode } from "../../util/has-code.ts";
import type { HandlingClient } from "../services.ts";

/** The broker may delete a record that it has just announced, which must not hold up the start. */
const READ_TIMEOUT_MS = 3000;

/** Limits what a start reads in a namespace with long retention. */
const MAX_AGE_MS = 7 * 24 * 3_600_000;

/**
 * Crash counts in a topic that all instances follow, because the broker does not count a lost consumer's deliveries. A
 * record's key names an entry or a message, and its value is the count in decimal. The latest record of a key wins.
 */
export class CrashLog {
  /** The counts that other processes have recorded. This process has not crashed, so its own records are left out. */
  readonly counts: Map<string, number> = new Map();
  readonly #parts: { close(): Promise<void> }[] = [];
  #producer: Producer<Uint8Array> | undefined;

  readonly #onError: (error: unknown) => void;

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  /** Reads the log to its end. Rejects like `subscribe`. */
  async open(client: HandlingClient, topic: string, subscription: string, signal: AbortSignal): Promise<void> {
    try {
      // The broker deletes a topic without subscriptions while all instances are down.
      const options = { topic, subscription, subscriptionType: "Shared", messageListener: acknowledge } as const;
      this.#parts.push(await client.subscribe(options, { signal }));
      this.#producer = await client.createProducer(
        { topic, batchingEnabled: false, blockIfQueueFull: true },
        { signal },
      );
      this.#parts.push(this.#producer);
      const reader = await client.createReader({ topic, startMessageFromRollbackDurationMs: MAX_AGE_MS }, { signal });
      this.#parts.push(reader);
      await this.#catchUp(reader, signal);
      this.#follow(reader).catch(this.#onError);
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Resolves once the count is stored. Never rejects: an uncounted crash is better than a stopped worker. */
  async write(key: string, count: number): Promise<void> {
    if (count === 0) this.counts.delete(key);
    await this.#producer?.send({ key, value: Buffer.from(String(count)) }).catch(this.#onError);
  }

  async close(): Promise<void> {
    this.#producer = undefined;
    await Promise.allSettled(this.#parts.splice(0).map((part) => part.close()));
  }

  async #catchUp(reader: Reader<Uint8Array>, signal: AbortSignal): Promise<void> {
    try {
      while (await reader.hasMessageAvailable({ signal }))
        this.#apply(await reader.readNext({ signal, timeoutMs: READ_TIMEOUT_MS }));
    } catch (error) {
      if (!hasCode(error, "TIMEOUT")) throw error;
    }
  }

  async #follow(reader: Reader<Uint8Array>): Promise<void> {
    for await (const record of reader) this.#apply(record);
  }

  #apply({ key, data, producerName }: Message<Uint8Array>): void {
    if (key === undefined || producerName === this.#producer?.name) return;
    const count = Number(data.toString());
    if (count > 0) this.counts.set(key, count);
    else this.counts.delete(key);
  }
}

function acknowledge(record: Message<Uint8Array>, consumer: Consumer<Uint8Array>): Promise<void> {
  return consumer.acknowledge(record);
}
