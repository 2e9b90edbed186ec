import { randomUUID } from "node:crypto";
import type { WritePacket } from "@nestjs/microservices";
import { AlreadyClosedError, type Consumer, type Message, type PulsarClient, TimeoutError } from "@pulsewire/client";
import { decodePayload } from "../wire/payload.ts";
import { PROPERTIES } from "../wire/properties.ts";

export interface AwaitedRequest {
  readonly id: string;
  /** Stops tracking the request. Later replies are dropped. */
  forget(): void;
}

interface Pending {
  readonly topic: string;
  readonly timeoutMs: number;
  readonly callback: (packet: WritePacket) => void;
  /** Next expected sequence number. A redelivered request produces duplicate replies. */
  next: number;
  timer: NodeJS.Timeout;
}

/**
 * Consumes one client's reply topic, which is created on the first request. The subscription is non-durable, so a crash
 * leaves only an empty topic that the broker deletes.
 */
export class ReplyConsumer {
  readonly topic: string;
  readonly #client: PulsarClient;
  readonly #pending: Map<string, Pending> = new Map();
  /** Requests with a cancellation in flight. */
  readonly #cancelling: Set<string> = new Set();
  #consumer: Promise<Consumer<Uint8Array>> | undefined;

  constructor(client: PulsarClient, topic: string) {
    this.#client = client;
    this.topic = topic;
  }

  /** Subscribes once. If that fails, rejects and retries on the next call. */
  async open(): Promise<void> {
    this.#consumer ??= this.#subscribe();
    try {
      await this.#consumer;
    } catch (error) {
      this.#consumer = undefined;
      throw error;
    }
  }

  /** Registers a callback for a request's replies or error. Call before sending the request. */
  expect(topic: string, timeoutMs: number, callback: (packet: WritePacket) => void): AwaitedRequest {
    const id = randomUUID();
    const timer = this.#startTimer(id, topic, timeoutMs);
    this.#pending.set(id, { topic, timeoutMs, callback, next: 0, timer });
    return { id, forget: () => this.#take(id) };
  }

  /** Fails pending requests with AlreadyClosedError and closes the consumer. */
  async close(): Promise<void> {
    for (const id of this.#pending.keys()) {
      const pending = this.#take(id);
      pending?.callback({ err: new AlreadyClosedError("the client is closed", { topic: pending.topic }) });
    }
    const consumer = await this.#consumer?.catch(() => undefined);
    await consumer?.close();
  }

  async #subscribe(): Promise<Consumer<Uint8Array>> {
    const consumer = await this.#client.subscribe({
      topic: this.topic,
      subscription: "replies",
      subscriptionType: "Exclusive",
      subscriptionMode: "NonDurable",
      messageListener: async (message, consumer) => {
        this.#onReply(message);
        await consumer.acknowledge(message);
      },
    });
    // The next request resubscribes, e.g. after the topic was deleted.
    consumer.on("stateChange", ({ state }) => {
      if (state === "failed") this.#consumer = undefined;
    });
    return consumer;
  }

  #onReply(message: Message<unknown>): void {
    const { [PROPERTIES.id]: id = "", [PROPERTIES.sequence]: sequence, ...marks } = message.properties;
    const pending = this.#pending.get(id);
    if (pending === undefined) {
      const { [PROPERTIES.cancelTo]: topic } = marks;
      if (topic?.startsWith("non-persistent://") === true) void this.#cancel(id, topic);
      return;
    }
    const isError = marks[PROPERTIES.error] !== undefined;
    // Drops duplicates. An error may skip ahead, because it can replace replies that failed to send.
    if (sequence !== String(pending.next) && !(isError && Number(sequence) > pending.next)) return;
    pending.next += 1;
    const isLast = marks[PROPERTIES.end] !== undefined;
    clearTimeout(pending.timer);
    if (isLast) this.#pending.delete(id);
    else pending.timer = this.#startTimer(id, pending.topic, pending.timeoutMs);
    let response: unknown;
    try {
      response = decodePayload(message);
    } catch (error) {
      this.#take(id);
      pending.callback({ err: error });
      return;
    }
    // Nest only recognizes a truthy `err`.
    if (isError) pending.callback({ err: response || { status: "error" } });
    else pending.callback({ response, isDisposed: isLast });
  }

  /** Cancels an abandoned reply stream. Never rejects: the next reply triggers another attempt. */
  async #cancel(id: string, topic: string): Promise<void> {
    if (this.#cancelling.has(id)) return;
    this.#cancelling.add(id);
    try {
      const producer = await this.#client.createProducer({ topic });
      await producer.send({ value: new Uint8Array(), properties: { [PROPERTIES.id]: id } }).catch(() => {});
      await producer.close();
    } catch {}
    this.#cancelling.delete(id);
  }

  #startTimer(id: string, topic: string, timeoutMs: number): NodeJS.Timeout {
    return setTimeout(() => {
      const pending = this.#take(id);
      pending?.callback({
        err: new TimeoutError(`timed out after ${timeoutMs} ms waiting for a reply from ${topic}`, { topic }),
      });
    }, timeoutMs);
  }

  #take(id: string): Pending | undefined {
    const pending = this.#pending.get(id);
    clearTimeout(pending?.timer);
    this.#pending.delete(id);
    return pending;
  }
}
