import type { Socket } from "node:net";
import { type MemoryAccount, RingQueue, TurnQueue } from "@pulsewire/client/internal";
import type { WebSocket } from "ws";
import { Inflater } from "./inflater.ts";
import type { Peer } from "./peer.ts";
import { countFragments, type OnInflated, replaceDecompress } from "./ws-internals.ts";

/** The objects around the bytes of a message or a socket read. */
const OVERHEAD_BYTES = 128;
/** The header and mask of a ping or pong. */
const CONTROL_HEADER_BYTES = 6;
/** How much a session handles before it lets the others take a turn. */
const TURN_BYTES = 4096;
/** How long all sessions with a backlog may work before the event loop reads the other sockets. */
const MIN_SLICE_MS = 0.5;
const MAX_SLICE_MS = 100;
/** A slice lasts this part of the time that it waited, so that a busy event loop does not starve those sessions. */
const SLICE_PART = 1 / 4;
/** How much is still inflated after a connection has broken. One read can hold thousands of large messages. */
const AFTER_RESET_BYTES = 256 * 1024;
const EMPTY = Buffer.alloc(0);

const turns = new TurnQueue((waitedMs) => Math.min(MAX_SLICE_MS, Math.max(MIN_SLICE_MS, waitedMs * SLICE_PART)));

interface CompressedFrame {
  readonly data: Buffer;
  readonly isLast: boolean;
  readonly onInflated: OnInflated;
}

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
  readonly #webSocket: WebSocket;
  readonly #account: MemoryAccount;
  readonly #options: ReceiveQueueOptions;
  readonly #messages: RingQueue<Buffer> = new RingQueue(1);
  #inflater: Inflater | undefined;
  /** Follows the queued messages. */
  #compressed: CompressedFrame | undefined;
  #inflatableBytes = Number.POSITIVE_INFINITY;
  #turnBytes = TURN_BYTES;
  #lastReadBytes = 0;
  #readStartMs = 0;
  /** How long the latest read took to parse and to handle for one turn, if the session has a backlog. */
  #readMs = 0;
  /** What was read since the last complete message. */
  #partialBytes = 0;
  #partialReads = 0;
  #countedBytes = 0;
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
    // These two listeners run before and after `ws` parses the read.
    socket.prependListener("data", ({ length }: Buffer) => {
      this.#turnBytes = TURN_BYTES;
      this.#lastReadBytes = length;
      this.#partialBytes += length;
      this.#partialReads += 1;
      this.#readStartMs = performance.now();
    });
    socket.on("data", () => this.#onParsed());
    socket.on("close", (hadError) => {
      if (hadError) this.#inflatableBytes = AFTER_RESET_BYTES;
      // `ws` has just parsed what was left in the socket.
      if (this.#compressed !== undefined) this.#awaitTurn();
    });
    replaceDecompress(webSocket, (data, isLast, onInflated) => {
      this.#compressed = { data, isLast, onInflated };
    });
    const onControl = ({ length }: Buffer): void =>
      this.#setPartial(Math.max(0, this.#partialBytes - length - CONTROL_HEADER_BYTES));
    webSocket.on("ping", onControl).on("pong", onControl);
    webSocket.on("close", () => this.#inflater?.close());
    webSocket.on("message", (data, isBinary) => {
      this.#setPartial(0);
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

  /** Called by the {@link TurnQueue}. Returns the milliseconds that the turn costs. */
  takeTurn(): number {
    const startMs = performance.now();
    this.#turnBytes = TURN_BYTES;
    const isEmpty = this.#work();
    const elapsedMs = performance.now() - startMs;
    if (this.#isPaused) return elapsedMs;
    if (!isEmpty) {
      this.#awaitTurn();
      return elapsedMs;
    }
    this.resumes += 1;
    this.#webSocket.resume();
    this.#onEmpty?.();
    // `ws` parses the next read at once and outside the slice.
    return elapsedMs + this.#readMs;
  }

  get #isPaused(): boolean {
    return this.#pauses > 0 && !this.#isFlushing;
  }

  /** Handles a read. Beyond the first turn, it continues only while the slice has time left. */
  #onParsed(): void {
    let isEmpty = this.#work();
    // The length also slows a flood of frames that are not text messages.
    const hasBacklog = !isEmpty || this.#turnBytes <= 0 || this.#lastReadBytes > TURN_BYTES;
    this.#readMs = hasBacklog ? performance.now() - this.#readStartMs : 0;
    if (!hasBacklog) return;
    let hasTime = turns.spend(this.#readMs);
    while (hasTime && !isEmpty && !this.#isPaused) {
      const startMs = performance.now();
      this.#turnBytes = TURN_BYTES;
      isEmpty = this.#work();
      hasTime = turns.spend(performance.now() - startMs);
    }
    if (!hasTime || !isEmpty) this.#awaitTurn();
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

  #inflate({ data: frame, isLast }: CompressedFrame): Buffer {
    if (this.#isDiscarding) return EMPTY;
    try {
      this.#inflater ??= new Inflater(this.#options.maxMessageBytes);
      const data = this.#inflater.inflate(frame, isLast);
      this.#inflatableBytes -= data.length + OVERHEAD_BYTES;
      if (this.#inflatableBytes >= 0) return data;
    } catch (error) {
      this.#options.onInvalid(error instanceof RangeError ? 1009 : 1007, "");
    }
    this.discard();
    return EMPTY;
  }

  #setPartial(bytes: number): void {
    this.#partialBytes = bytes;
    this.#partialReads = 0;
    this.#recount();
  }

  /** Counts what `ws` holds: an unfinished message, and the read behind a compressed frame. */
  #recount(): void {
    const objects = this.#partialReads + countFragments(this.#webSocket);
    const unparsedBytes = this.#compressed ? Math.max(this.#compressed.data.length, this.#lastReadBytes) : 0;
    const bytes = this.#partialBytes + objects * 2 * OVERHEAD_BYTES + unparsedBytes;
    if (bytes !== this.#countedBytes) this.#account.add(bytes - this.#countedBytes, false);
    this.#countedBytes = bytes;
  }

  #awaitTurn(): void {
    this.#webSocket.pause();
    turns.add(this);
  }

  /** Handles messages until the turn ends or the session pauses. Returns whether none is left. */
  #work(): boolean {
    while (!this.#isPaused && this.#turnBytes > 0 && this.#handleNext());
    this.#recount();
    return this.#messages.length === 0 && this.#compressed === undefined;
  }

  /** Returns false if nothing waits. */
  #handleNext(): boolean {
    const data = this.#messages.shift();
    const compressed = this.#compressed;
    if (data !== undefined) {
      this.#account.add(-data.length - OVERHEAD_BYTES, false);
      this.#handle(data);
    } else if (compressed !== undefined) {
      this.#compressed = undefined;
      this.#turnBytes -= OVERHEAD_BYTES;
      compressed.onInflated(null, this.#inflate(compressed));
    } else return false;
    return true;
  }
}
