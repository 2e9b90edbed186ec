import type { Writable } from "node:stream";

// Captured at load time so that fake timers in a user's tests do not affect it.
const nextTick = process.nextTick.bind(process);

/** Flush threshold, so that the peer can start processing while more is written. */
const FLUSH_BYTES = 16_384;

/** Coalesces writes within a tick to save system calls. */
export class CorkedSocket {
  readonly #socket: Writable;
  #isCorked = false;
  #bytes = 0;

  constructor(socket: Writable) {
    this.#socket = socket;
  }

  /** Call before each write with its approximate size. */
  cork(bytes: number): void {
    if (!this.#isCorked) {
      this.#isCorked = true;
      this.#socket.cork();
      nextTick(this.#uncork);
    } else if (this.#bytes >= FLUSH_BYTES) {
      this.#socket.uncork();
      this.#socket.cork();
      this.#bytes = 0;
    }
    this.#bytes += bytes;
  }

  readonly #uncork = (): void => {
    this.#isCorked = false;
    this.#bytes = 0;
    this.#socket.uncork();
  };
}
