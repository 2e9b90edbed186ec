import type { Socket } from "node:net";
import { type MemoryAccount, RingQueue } from "@pulsewire/client/internal";
import type { WebSocket } from "ws";
import { Inflater } from "./inflater.ts";
import type { Peer } from "./peer.ts";
import { countFragments, replaceDecompress } from "./ws-internals.ts";

/** The objects around the bytes of a message or a socket read. */
const OVERHEAD_BYTES = 128;
/** The header and mask of a ping or pong. */
const CONTROL_HEADER_BYTES = 6;
/** How much a session handles before it lets the others take a turn. */
const TURN_BYTES = 4096;
/** How long all sessions with a backlog may work before the event loop reads the other sockets. */
const MIN_SLICE_MS = 0.5;
const MAX_SLICE_MS = 10;
/** A slice lasts this part of the time that it waited, so that a busy event loop does not starve those sessions. */
const SLICE_PART = 1 / 4;
/** `ws` parses a read at once and outside the slice, so a slice also ends after it has allowed this much reading. */
const SLICE_READ_BYTES = 64 * 1024;
/** How much is still inflated after a connection has broken. One read can hold thousands of large messages. */
const AFTER_RESET_BYTES = 256 * 1024;
const EMPTY = Buffer.alloc(0);

let isSliceDue = false;

interface ReceiveQueueOptions {
  readonly account: MemoryAccount;
  readonly maxMessageBytes: number;
  readonly onText: (text: string) => void;
  readonly onInvalid: Peer["end"];
}

/**
 * Passes a client's text messages to the session. Pausing the socket is not enough for that: one read can hold ten
 * thousand frames, and `ws` emits them all. They wait here, while the socket stays paused. A compressed frame
 * is inflated only when the session can handle it.
 */
export class ReceiveQueue {
  /** The queues that wait for a turn, in order. */
  static readonly #ready: Set<ReceiveQueue> = new Set();

  readonly #webSocket: WebSocket;
  readonly #account: MemoryAccount;
  readonly #options: ReceiveQueueOptions;
  readonly #inflater: Inflater;
  readonly #messages: RingQueue<Buffer> = new RingQueue();
  /** Continues with the compressed frame that follows the queued messages. */
  #inflateNext: (() => void) | undefined;
  #inflatableBytes = Number.POSITIVE_INFINITY;
  #turnBytes = TURN_BYTES;
  #lastReadBytes = 0;
  /** What was read since the last complete message. */
  #partialBytes = 0;
  #partialReads = 0;
  #countedPartialBytes = 0;
  #pauses = 0;
  #isFlushing = false;
  #isDiscarding = false;
  #onEmpty: (() => void) | undefined;
  /** How often reading has resumed. */
  resumes = 0;

  constructor(webSocket: WebSocket, socket: Socket, options: ReceiveQueueOptions) {
    this.#webSocket = webSocket;
    this.#account = options.account;
    this.#options = options;
    this.#inflater = new Inflater(options.maxMessageBytes);
    // These two listeners run before and after `ws` parses the read.
    socket.prependListener("data", ({ length }: Buffer) => {
      this.#turnBytes = TURN_BYTES;
      this.#lastReadBytes = length;
      this.#partialBytes += length;
      this.#partialReads += 1;
    });
    socket.on("data", ({ length }: Buffer) => {
      this.#setPartial(this.#partialBytes, this.#partialReads);
      // The length also slows a flood of frames that are not text messages.
      if (!this.#work() || this.#turnBytes <= 0 || length > TURN_BYTES) this.#awaitTurn();
    });
    socket.on("close", (hadError) => {
      if (hadError) this.#inflatableBytes = AFTER_RESET_BYTES;
      // `ws` has just parsed what was left in the socket.
      if (this.#inflateNext !== undefined) this.#awaitTurn();
    });
    replaceDecompress(webSocket, (frame, isLast, callback) => {
      const heldBytes = Math.max(frame.length, this.#lastReadBytes);
      this.#account.add(heldBytes, false);
      this.#inflateNext = () => {
        this.#inflateNext = undefined;
        this.#account.add(-heldBytes, false);
        this.#turnBytes -= OVERHEAD_BYTES;
        callback(null, this.#inflate(frame, isLast));
        this.#setPartial(this.#partialBytes, this.#partialReads);
      };
    });
    const onControl = ({ length }: Buffer): void =>
      this.#setPartial(Math.max(0, this.#partialBytes - length - CONTROL_HEADER_BYTES), 0);
    webSocket.on("ping", onControl).on("pong", onControl);
    webSocket.on("close", () => this.#inflater.close());
    webSocket.on("message", (data, isBinary) => {
      this.#setPartial(0, 0);
      // Like Pulsar's WebSocket service, ignore binary frames. Each text message arrives as one Buffer.
      if (isBinary) this.#turnBytes -= (data as Buffer).length;
      else if (!this.#isDiscarding) this.#push(data as Buffer);
    });
  }

  /** Calls nest: each needs its own {@link resume}. */
  pause(): void {
    this.#pauses += 1;
    if (this.#isPaused) this.#webSocket.pause();
  }

  resume(): void {
    this.#pauses -= 1;
    if (this.#pauses === 0) this.#awaitTurn();
  }

  /** Ignores pauses from now on. @param onEmpty called once every message is handled */
  flush(onEmpty?: () => void): void {
    this.#isFlushing = true;
    if (onEmpty !== undefined && this.#messages.length === 0) onEmpty();
    else {
      this.#onEmpty ??= onEmpty;
      this.#awaitTurn();
    }
  }

  /** Drops all present and future messages. */
  discard(): void {
    this.#isDiscarding = true;
    for (const { length } of this.#messages.drain()) this.#account.add(-length - OVERHEAD_BYTES, false);
    // `ws` does not emit `close` while a frame waits.
    this.flush();
  }

  get #isPaused(): boolean {
    return this.#pauses > 0 && !this.#isFlushing;
  }

  #push(data: Buffer): void {
    if (this.#messages.length === 0 && this.#turnBytes > 0 && !this.#isPaused) {
      this.#handle(data);
      return;
    }
    this.#messages.push(data);
    this.#account.add(data.length + OVERHEAD_BYTES);
  }

  #handle(data: Buffer): void {
    this.#turnBytes -= data.length + OVERHEAD_BYTES;
    this.#options.onText(data.toString("utf8"));
  }

  #inflate(frame: Buffer, isLast: boolean): Buffer {
    if (this.#isDiscarding) return EMPTY;
    try {
      const data = this.#inflater.inflate(frame, isLast);
      this.#inflatableBytes -= data.length + OVERHEAD_BYTES;
      if (this.#inflatableBytes >= 0) return data;
    } catch (error) {
      this.#options.onInvalid(error instanceof RangeError ? 1009 : 1007, "");
    }
    this.discard();
    return EMPTY;
  }

  #setPartial(bytes: number, reads: number): void {
    const counted = bytes + (reads + countFragments(this.#webSocket)) * 2 * OVERHEAD_BYTES;
    if (counted !== this.#countedPartialBytes) this.#account.add(counted - this.#countedPartialBytes, false);
    this.#countedPartialBytes = counted;
    this.#partialBytes = bytes;
    this.#partialReads = reads;
  }

  #awaitTurn(): void {
    this.#webSocket.pause();
    ReceiveQueue.#ready.add(this);
    if (!isSliceDue) setImmediate(ReceiveQueue.#runSlice, performance.now());
    isSliceDue = true;
  }

  /** Handles messages until the turn ends or the session pauses. Returns whether none is left. */
  #work(): boolean {
    while (this.#messages.length > 0 || this.#inflateNext !== undefined) {
      if (this.#isPaused || this.#turnBytes <= 0) return false;
      const data = this.#messages.shift();
      if (data === undefined) this.#inflateNext?.();
      else {
        this.#account.add(-data.length - OVERHEAD_BYTES, false);
        this.#handle(data);
      }
    }
    return true;
  }

  /** Returns the expected size of the next read, or 0 if the socket stays paused. */
  #takeTurn(): number {
    this.#turnBytes = TURN_BYTES;
    const isEmpty = this.#work();
    if (this.#isPaused) return 0;
    if (!isEmpty) {
      this.#awaitTurn();
      return 0;
    }
    this.resumes += 1;
    this.#webSocket.resume();
    this.#onEmpty?.();
    return this.#lastReadBytes;
  }

  static readonly #runSlice = (dueSinceMs: number): void => {
    const ready = ReceiveQueue.#ready;
    const nowMs = performance.now();
    const endMs = nowMs + Math.min(MAX_SLICE_MS, Math.max(MIN_SLICE_MS, (nowMs - dueSinceMs) * SLICE_PART));
    let readBytes = 0;
    for (const queue of ready) {
      ready.delete(queue);
      readBytes += queue.#takeTurn();
      if (readBytes >= SLICE_READ_BYTES || performance.now() >= endMs) break;
    }
    isSliceDue = ready.size > 0;
    if (isSliceDue) setImmediate(ReceiveQueue.#runSlice, performance.now());
  };
}
