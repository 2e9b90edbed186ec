/** Ends a run after a message count or a duration, whichever comes first. 0 means unlimited. */
export class Limit {
  readonly #messages: number;
  readonly #endMs: number;

  constructor(messages: number, seconds: number) {
    this.#messages = messages === 0 ? Number.POSITIVE_INFINITY : messages;
    this.#endMs = seconds === 0 ? Number.POSITIVE_INFINITY : performance.now() + seconds * 1000;
  }

  /** Reads the clock every 64 messages, like the other clients' programs. */
  isReached(count: number): boolean {
    return count >= this.#messages || (count % 64 === 0 && performance.now() >= this.#endMs);
  }
}
