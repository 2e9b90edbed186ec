import { nextTick } from "./timers.ts";

interface Corkable {
  cork(): void;
  uncork(): void;
}

/** Flush threshold, so that the peer can start processing while more is written. */
const FLUSH_BYTES = 16_384;

/** Coalesces writes within a tick to save system calls. Node only. */
export class CorkedSocket {
  readonly #socket: Corkable;
  #isCorked = false;
  #bytes = 0;

  constructor(socket: Corkable) {
    this.#socket = socket;
  }

  /** Call before each write. Pass its approximate size to flush large bursts before the tick ends. */
  cork(bytes = 0): void {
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
