import type { Message } from "@pulsewire/client";
import { forgetValue, sizeOf } from "./event-data.ts";

const MAX_PAYLOAD_BYTES = 256 * 1024;
/** Limits the number of small messages, so that their values are released before a garbage collection copies them. */
const MESSAGE_BYTES = 2048;
const MAX_IDLE_MS = 1000;

/**
 * Lets only the messages that shared streams used last keep their parsed values. A value can take 20 times the memory of
 * its payload, and a history counts only payloads. A client that comes later parses the message again.
 */
export class ParsedValues {
  static readonly shared: ParsedValues = new ParsedValues();
  /** Oldest first, with their sizes. */
  readonly #messages: Map<Message<unknown>, number> = new Map();
  #bytes = 0;
  #hasTimer = false;

  /** Call when a message's value is read. */
  add(message: Message<unknown>): void {
    if (this.#messages.has(message)) return;
    const bytes = MESSAGE_BYTES + sizeOf(message);
    // Frees half at a time, because a map is slow to find its first entry after many deletions.
    if (this.#bytes + bytes > MAX_PAYLOAD_BYTES) this.#shrinkTo(MAX_PAYLOAD_BYTES / 2 - bytes);
    this.#messages.set(message, bytes);
    this.#bytes += bytes;
    if (this.#hasTimer) return;
    this.#hasTimer = true;
    setTimeout(() => {
      this.#hasTimer = false;
      this.#shrinkTo(0);
    }, MAX_IDLE_MS).unref();
  }

  #shrinkTo(maxBytes: number): void {
    for (const [message, bytes] of this.#messages) {
      if (this.#bytes <= maxBytes) return;
      this.#messages.delete(message);
      this.#bytes -= bytes;
      forgetValue(message);
    }
  }
}
