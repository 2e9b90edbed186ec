import type { Response } from "express";
import { whenClosed } from "../http/when-closed.ts";

export interface EventResponseOptions {
  readonly heartbeatMs: number;
  readonly retryMs: number;
  readonly maxStalledMs: number;
}

/** An SSE response with heartbeats and backpressure. */
export class EventResponse {
  readonly #response: Response;
  readonly #options: EventResponseOptions;
  readonly #heartbeat: NodeJS.Timeout;
  #resume: (() => void) | undefined;
  #isClosed = false;

  /**
   * Starts the response.
   *
   * @param id the start position, so that a client can resume before its first event
   */
  constructor(response: Response, id: string, options: EventResponseOptions) {
    this.#response = response;
    this.#options = options;
    response.status(200).set({
      "Content-Type": "text/event-stream",
      // Without `no-transform`, compression middleware buffers events.
      "Cache-Control": "no-cache, no-transform",
      "X-Accel-Buffering": "no",
    });
    // Uses one listener for the whole response, because `compression` leaks removed listeners.
    response.on("drain", () => this.#resume?.());
    this.#heartbeat = setInterval(() => {
      if (this.#resume === undefined) this.#send(":\n\n");
    }, options.heartbeatMs);
    whenClosed(response, () => {
      this.#isClosed = true;
      clearInterval(this.#heartbeat);
      this.#resume?.();
    });
    response.flushHeaders();
    this.#send(`retry: ${options.retryMs}\nid: ${id}\n\n`);
  }

  /** Writes and waits for drain or disconnect. Disconnects a client that stalls for too long. */
  async write(text: string): Promise<void> {
    if (this.#send(text) || this.#isClosed) return;
    const stalled = setTimeout(() => this.#response.destroy(), this.#options.maxStalledMs);
    await new Promise<void>((resolve) => {
      this.#resume = resolve;
    });
    this.#resume = undefined;
    clearTimeout(stalled);
  }

  /** Ends the response. The client reconnects with this id. */
  end(id: string): void {
    clearInterval(this.#heartbeat);
    this.#send(`id: ${id}\n\n`);
    if (!this.#response.writableEnded) this.#response.end();
  }

  #send(text: string): boolean {
    if (this.#response.writableEnded || this.#isClosed) return true;
    const hasRoom = this.#response.write(text);
    const { flush } = this.#response as { flush?: () => void };
    if (typeof flush === "function") flush.call(this.#response);
    return hasRoom;
  }
}
