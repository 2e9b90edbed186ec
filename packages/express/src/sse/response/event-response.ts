import { MemoryBudget } from "@pulsewire/client/internal";
import type { Response } from "express";
import { whenClosed } from "../../http/when-closed.ts";
import { formatPosition } from "../events/event-text.ts";

export interface EventResponseOptions {
  readonly heartbeatMs: number;
  readonly retryMs: number;
  readonly maxStalledMs: number;
  /** Sends ids as events, because a page cannot see an id that has no event. */
  readonly hasPositionEvents: boolean;
  /** Returns the stream's position if the client does not have it yet. */
  readonly takePosition: () => string | undefined;
}

/** The reconnect delay after a planned end. The next response restores `retryMs`. */
const RENEWAL_RETRY_MS = 250;
const MAX_FINAL_BYTES = 1024 * 1024;
/** Events that are ready together share a write of about this length. */
const WRITE_LENGTH = 8 * 1024;

/** An SSE response with heartbeats and backpressure. */
export class EventResponse {
  readonly #response: Response;
  readonly #options: EventResponseOptions;
  readonly #heartbeat: NodeJS.Timeout;
  #resume: (() => void) | undefined;
  #unsent = "";
  #needsDrain = false;
  #isClosed = false;
  #isInsideEvent = false;
  /** What has been written without backpressure since `prepareEnd`. */
  #finalBytes: number | undefined;

  /**
   * Starts the response.
   *
   * @param opening ends the first block with the start position, so that a client can resume before its first event
   */
  constructor(response: Response, opening: string, options: EventResponseOptions) {
    this.#response = response;
    this.#options = options;
    response.status(200).set({
      "Content-Type": "text/event-stream",
      // Without `no-transform`, compression middleware buffers events.
      "Cache-Control": "no-cache, no-transform",
      "X-Accel-Buffering": "no",
    });
    // Uses one listener for the whole response, because `compression` leaks removed listeners.
    response.on("drain", () => {
      this.#needsDrain = false;
      this.#resume?.();
    });
    this.#heartbeat = setInterval(() => {
      if (this.#needsDrain || this.#isInsideEvent) return;
      const id = options.takePosition();
      this.#send(id === undefined ? ":\n\n" : formatPosition(id, options.hasPositionEvents));
    }, options.heartbeatMs);
    whenClosed(response, () => this.#onClosed());
    response.flushHeaders();
    this.#send(`retry: ${options.retryMs}\n${opening}`);
  }

  /**
   * Writes an event or a slice of one, and waits for drain or disconnect. Disconnects a client that stalls for too long.
   *
   * @returns whether the response is still open
   */
  write(text: string): boolean | Promise<boolean> {
    this.#isInsideEvent = !text.endsWith("\n\n");
    if (this.#unsent === "") process.nextTick(() => this.#send(""));
    this.#unsent += text;
    if (this.#unsent.length >= WRITE_LENGTH) this.#send("");
    if (!this.#needsDrain || this.#isClosed || this.#response.writableEnded) return !this.#isClosed;
    if (this.#finalBytes !== undefined && this.#finalBytes < MAX_FINAL_BYTES) {
      this.#finalBytes += Buffer.byteLength(text);
      return true;
    }
    return this.#waitForDrain();
  }

  async #waitForDrain(): Promise<boolean> {
    const stalled = setTimeout(() => this.destroy(), this.#options.maxStalledMs);
    await new Promise<void>((resolve) => {
      this.#resume = resolve;
    });
    this.#resume = undefined;
    clearTimeout(stalled);
    return !this.#isClosed;
  }

  /** Buffers the rest of the current event unless it is large, so that a slow client does not hold up the end. */
  prepareEnd(): void {
    this.#finalBytes = 0;
    this.#resume?.();
  }

  /** Disconnects the client, which discards an incomplete event. */
  destroy(): void {
    this.#response.destroy();
    // A pipelined response that is still queued emits no event.
    this.#onClosed();
  }

  /** Ends the response. The client reconnects with this id. */
  end(id: string): void {
    this.#end(formatPosition(id, this.#options.hasPositionEvents));
  }

  /**
   * Ends the response and asks the client to reconnect soon.
   *
   * @param isKnown whether an event has carried the id. Some clients, such as the `eventsource` package, ignore other ids.
   */
  renew(id: string, isKnown: boolean): void {
    this.#end(`retry: ${Math.min(this.#options.retryMs, RENEWAL_RETRY_MS)}\n${formatPosition(id, !isKnown)}`);
  }

  #onClosed(): void {
    this.#isClosed = true;
    clearInterval(this.#heartbeat);
    this.#resume?.();
  }

  #end(text: string): void {
    clearInterval(this.#heartbeat);
    if (this.#response.writableEnded) return;
    this.#send(text);
    this.#response.end();
    if (this.#isClosed) return;
    // A client that stops reading would keep the connection forever.
    const stalled = setTimeout(() => this.destroy(), this.#options.maxStalledMs).unref();
    const account = MemoryBudget.shared.open(() => this.destroy());
    account.add(this.#finalBytes ?? 0);
    whenClosed(this.#response, () => {
      clearTimeout(stalled);
      account.close();
    });
  }

  /** Writes the unsent events, and then `last`. */
  #send(last: string): void {
    const text = this.#unsent + last;
    this.#unsent = "";
    if (text === "" || this.#response.writableEnded || this.#isClosed) return;
    try {
      // A string would stay on the heap until the client has read it.
      if (!this.#response.write(Buffer.from(text))) this.#needsDrain = true;
      const { flush } = this.#response as { flush?: () => void };
      if (typeof flush === "function") flush.call(this.#response);
    } catch {
      // Middleware may have replaced these methods, and an error in a timer would end the process.
      this.destroy();
    }
  }
}
