// This folder recognises code that was written for Nest's Kafka, RabbitMQ and NATS transports, and names the remedy.
// It mostly warns, because the same code can be deliberate: a star is valid in a topic name, and a value may have a `key`.
import type { Logger } from "@pulsewire/client";

/** Topic names can come from data, so their number has no bound. */
export const MAX_WARNINGS = 100;

/** Logs each warning once. */
export class Advice {
  readonly #logger: Logger;
  readonly #logged: Set<string> = new Set();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Does nothing without a text. */
  warn(subject: string, text: string | undefined): void {
    if (text === undefined || this.#logged.size >= MAX_WARNINGS) return;
    const line = `${subject}: ${text}`;
    if (this.#logged.has(line)) return;
    this.#logged.add(line);
    this.#logger.warn(line);
  }
}

/** Explains a listener that would never be called, such as one for RabbitMQ's `disconnect`. */
export function listenerAdvice(event: string, known: readonly string[]): string | undefined {
  if (known.includes(event)) return undefined;
  return `this event is never emitted; listen for ${known.join(", ")}, or subscribe to status to watch the connection`;
}
