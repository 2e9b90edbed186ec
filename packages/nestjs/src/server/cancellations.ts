import { randomUUID } from "node:crypto";
import type { Consumer, Message, PulsarClient } from "@pulsewire/client";
import { PROPERTIES } from "../wire/properties.ts";
import { type RunningCall, StoppingError } from "./running-calls.ts";

/** Most reply streams end sooner and never need the cancellation topic. */
const CANCELLABLE_AFTER_MS = 1000;

const NOTHING: Readonly<Record<string, string>> = {};

/** Abort reason for a call that its caller has abandoned. */
export class CancelledError extends StoppingError {
  override readonly name: string = "CancelledError";
}

/**
 * Lets callers cancel an abandoned reply stream, which would otherwise hold a concurrency slot. Replies in a
 * long-running stream name a cancellation topic, and a caller that has unsubscribed sends the request id there. The
 * topic is non-persistent and created on first use.
 */
export class Cancellations {
  readonly #client: PulsarClient;
  readonly #topic: string;
  readonly #onFailed: (error: unknown) => void;
  readonly #calls: Map<string, RunningCall> = new Map();
  #consumer: Promise<Consumer<Uint8Array> | undefined> | undefined;
  #isOpen = false;

  /** @param onFailed called once if the subscription fails, after which streams run to completion */
  constructor(client: PulsarClient, namespace: string, onFailed: (error: unknown) => void) {
    this.#client = client;
    this.#topic = `non-persistent://${namespace}/cancel-${randomUUID()}`;
    this.#onFailed = onFailed;
  }

  /** Returns the properties for a non-final reply. */
  replyProperties(requestId: string, call: RunningCall): Readonly<Record<string, string>> {
    if (performance.now() - call.startedAtMs < CANCELLABLE_AFTER_MS) return NOTHING;
    this.#consumer ??= this.#open();
    if (!this.#isOpen) return NOTHING;
    this.#calls.set(requestId, call);
    return { [PROPERTIES.cancelTo]: this.#topic };
  }

  forget(requestId: string): void {
    if (this.#calls.size > 0) this.#calls.delete(requestId);
  }

  async close(): Promise<void> {
    await (await this.#consumer)?.close();
  }

  /** Never rejects. */
  async #open(): Promise<Consumer<Uint8Array> | undefined> {
    try {
      const consumer = await this.#client.subscribe({
        topic: this.#topic,
        subscription: "cancellations",
        subscriptionMode: "NonDurable",
        messageListener: async (message, consumer) => {
          this.#onCancelled(message);
          await consumer.acknowledge(message);
        },
      });
      this.#isOpen = true;
      return consumer;
    } catch (error) {
      this.#onFailed(error);
      return undefined;
    }
  }

  #onCancelled({ properties }: Message<unknown>): void {
    this.#calls.get(properties[PROPERTIES.id] ?? "")?.abort(new CancelledError("the caller cancelled the request"));
  }
}
