import type { Socket } from "node:net";

/** More checks make the timeout more precise. */
const CHECKS_PER_TIMEOUT = 8;

/** Detects a socket with no traffic in either direction. Polls its byte counters to avoid per-message overhead. */
export class IdleWatch {
  readonly #socket: Socket;
  readonly #timer: NodeJS.Timeout;
  #transferred = 0;
  #idleChecks = 0;

  /** @param timeoutMs the idle timeout; `onIdle` may fire up to an eighth of it late */
  constructor(socket: Socket, timeoutMs: number, onIdle: () => void) {
    this.#socket = socket;
    this.#transferred = this.#count();
    this.#timer = setInterval(
      () => {
        const transferred = this.#count();
        this.#idleChecks = transferred === this.#transferred ? this.#idleChecks + 1 : 0;
        this.#transferred = transferred;
        if (this.#idleChecks === CHECKS_PER_TIMEOUT) onIdle();
      },
      Math.ceil(timeoutMs / CHECKS_PER_TIMEOUT),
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
