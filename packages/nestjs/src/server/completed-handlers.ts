import type { Message } from "@pulsewire/client";
import type { EventRegistration } from "./plan-consumers.ts";

const MAX_MESSAGES = 10_000;

/**
 * Tracks which handlers have completed a message, so that a redelivery only reaches those that failed. Kept in memory
 * for the last 10 000 such messages.
 */
export class CompletedHandlers {
  readonly #byMessage: Map<string, Set<EventRegistration>> = new Map();

  /** Returns the handlers that have not completed the message. */
  remaining(message: Message<unknown>, handlers: readonly EventRegistration[]): readonly EventRegistration[] {
    if (this.#byMessage.size === 0) return handlers;
    const done = this.#byMessage.get(identify(message));
    return done === undefined ? handlers : handlers.filter((handler) => !done.has(handler));
  }

  add(message: Message<unknown>, handler: EventRegistration): void {
    const id = identify(message);
    const done = this.#byMessage.get(id) ?? new Set();
    this.#byMessage.set(id, done.add(handler));
    const [oldest] = this.#byMessage.keys();
    if (this.#byMessage.size > MAX_MESSAGES && oldest !== undefined) this.#byMessage.delete(oldest);
  }

  forget(message: Message<unknown>): void {
    if (this.#byMessage.size > 0) this.#byMessage.delete(identify(message));
  }
}

/** A retry topic copy has a new id and carries the original in a property. */
function identify({ messageId, topic, properties }: Message<unknown>): string {
  return properties["ORIGIN_MESSAGE_ID"] ?? `${topic} ${messageId.toString()}`;
}
