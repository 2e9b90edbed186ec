import type { Socket } from "node:net";

// Captured at load time so that fake timers in users' tests don't affect it.
const nextTick = process.nextTick.bind(process);

/** Coalesces all socket writes in one tick into a single write. */
export class CorkedSocket {
  readonly #socket: Socket;
  #isCorked = false;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Call before each write. */
  cork(): void {
    if (this.#isCorked) return;
    this.#isCorked = true;
    this.#socket.cork();
    nextTick(this.#uncork);
  }

  readonly #uncork = (): void => {
    this.#isCorked = false;
    this.#socket.uncork();
  };
}
