import type { Socket } from "node:net";

/** More checks make the timeout more precise. */
const LOOKS = 8;

/** Detects a socket with no traffic in either direction. Polls its byte counters to avoid per-message overhead. */
export class IdleWatch {
  readonly #socket: Socket;
  readonly #timer: NodeJS.Timeout;
  #moved = 0;
  #quietLooks = 0;

  /** @param timeoutMs the idle timeout; `onIdle` may fire up to an eighth of it late */
  constructor(socket: Socket, timeoutMs: number, onIdle: () => void) {
    this.#socket = socket;
    this.#moved = this.#count();
    this.#timer = setInterval(
      () => {
        const moved = this.#count();
        this.#quietLooks = moved === this.#moved ? this.#quietLooks + 1 : 0;
        this.#moved = moved;
        if (this.#quietLooks === LOOKS) onIdle();
      },
      Math.ceil(timeoutMs / LOOKS),
    ).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Bytes received and sent, excluding buffered writes. */
  #count(): number {
    const { bytesRead, bytesWritten, writableLength } = this.#socket;
    return bytesRead + bytesWritten - writableLength;
  }
}
