import { RingQueue } from "../util/ring-queue.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import { oldestOf } from "./send-timer.ts";

/**
 * Accepted messages that wait for the broker to supply the producer name and last sequence id, or a schema version, or
 * for a large message to be encoded. They count towards all limits.
 */
export class HeldMessages {
  /** Set if they wait for the first message's encoding, which a reconnect does not end. */
  encoding: { readonly message: OutgoingMessage; readonly abort: AbortController } | undefined;
  readonly #messages: RingQueue<OutgoingMessage> = new RingQueue();
  #marks: (() => void)[] = [];

  add(message: OutgoingMessage): void {
    message.copyPayload();
    this.#messages.push(message);
  }

  get size(): number {
    return this.#messages.length;
  }

  get oldestMs(): number {
    return oldestOf(this.#messages);
  }

  snapshot(): ReadonlySet<OutgoingMessage> {
    return new Set(this.#messages);
  }

  startsWithOneOf(messages: ReadonlySet<OutgoingMessage | undefined>): boolean {
    return messages.has(this.#messages.peek());
  }

  /** Calls back once the current messages have been released or rejected. */
  whenDrained(reached: () => void): void {
    if (this.#messages.length === 0) reached();
    else this.#marks.push(reached);
  }

  /** Removes and returns the matching messages, oldest first. */
  takeIf(condition: (message: OutgoingMessage) => boolean): OutgoingMessage[] {
    return this.#messages.takeIf(condition);
  }

  takeAll(): OutgoingMessage[] {
    return this.#messages.drain();
  }

  /** Call after handling removed messages. Cancels the encoding of a message that is gone. */
  notifyDrained(): void {
    if (this.#messages.peek() !== this.encoding?.message) this.encoding?.abort.abort();
    if (this.#messages.length > 0) return;
    const marks = this.#marks;
    this.#marks = [];
    for (const reached of marks) reached();
  }
}
