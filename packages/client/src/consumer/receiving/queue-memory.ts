import type { Clock, Timer } from "@pulsewire/protocol/internal";
import { HEAP_BYTES } from "@pulsewire/protocol/internal";
import type { MemoryAccount } from "../../util/memory-budget.ts";
import { nextTurn } from "../../util/sleep.ts";
import type { MessageFrame } from "./entry-decoder.ts";
import type { ReceivedEntry } from "./received-message.ts";

/** The objects of an idle consumer of one partition. */
const CONSUMER_BYTES = 17 * 1024;
/** The objects of one frame or entry, without its bytes. */
const ENTRY_BYTES = 640;
/** With less, a busy consumer among many idle ones would need a round trip for every few messages. */
const MIN_PREFETCH_BYTES = 32 * 1024;
const LARGE_BYTES = 4 * 1024 * 1024;
const RECOUNT_MS = 100;
/** A recount is due at once after this many bytes were received. */
const RECOUNT_BYTES = 4 * 1024 * 1024;

/** The attached queues of each account, which divide its share. */
const attached: WeakMap<MemoryAccount, Set<QueueMemory>> = new WeakMap();

/** Counts what one partition's consumer holds in a server's {@link MemoryAccount}. */
export class QueueMemory {
  readonly #account: MemoryAccount;
  readonly #clock: Clock;
  readonly #countRetained: () => number;
  readonly #siblings: Set<QueueMemory>;
  /** An entry stays in memory until its last message leaves the queue. */
  readonly #entries: Map<object, { readonly bytes: number; messages: number }> = new Map();
  /** Frames, entries and a granted reservation. */
  #queuedBytes = 0;
  #retainedBytes = 0;
  #isClosed = false;
  #bytesSinceRecount = 0;
  #reservation: { grantedBytes: number } | undefined;
  #timer: Timer | undefined;

  /** @param countRetained returns the bytes held outside the queue, for chunks and unacknowledged messages */
  constructor(account: MemoryAccount, clock: Clock, countRetained: () => number) {
    account.addFixed(CONSUMER_BYTES);
    this.#account = account;
    this.#clock = clock;
    this.#countRetained = countRetained;
    this.#siblings = attached.get(account) ?? new Set();
    attached.set(account, this.#siblings);
  }

  get prefetchBytes(): number {
    return Math.max(MIN_PREFETCH_BYTES, this.#account.shareBytes) / Math.max(1, this.#siblings.size);
  }

  attach(): void {
    this.#siblings.add(this);
  }

  detach(): void {
    this.#siblings.delete(this);
    this.recount();
  }

  close(): void {
    if (!this.#isClosed) this.#account.addFixed(-CONSUMER_BYTES);
    this.#isClosed = true;
  }

  /** Returns the frame to keep. */
  onFrame(frame: MessageFrame): MessageFrame {
    this.#add(frame.end - frame.start + ENTRY_BYTES);
    return withOwnBuffer(frame);
  }

  /** Reserves room to decode the oldest frame. Returns a promise if that has to wait. */
  reserve(bytes: number): Promise<void> | undefined {
    if (this.#reservation !== undefined) return undefined;
    const reservation = { grantedBytes: 0 };
    this.#reservation = reservation;
    const onGranted = (): void => {
      reservation.grantedBytes = bytes;
      if (this.#reservation === reservation) this.#queuedBytes += bytes;
      else this.#account.add(-bytes, false);
    };
    const reserve = (): Promise<void> | undefined => this.#account.reserve(bytes);
    // The previous message has left the queue, but the server may not have counted it and its encoding yet.
    const waiting = bytes < LARGE_BYTES ? reserve() : nextTurn().then(reserve);
    if (waiting === undefined) onGranted();
    return waiting?.then(onGranted);
  }

  onFrameDecoded({ start, end }: MessageFrame): void {
    this.#add(start - end - ENTRY_BYTES - this.#endReservation());
  }

  /** Counts a decoded entry, and returns its size in memory. */
  onEntry(entry: ReceivedEntry<unknown>, messages: number): number {
    if (entry.chunks !== undefined) this.recount();
    const bytes = heldBytesOf(entry, messages);
    this.#entries.set(entry, { bytes, messages });
    this.#add(bytes - this.#endReservation());
    return bytes;
  }

  /** Call for each message that leaves the queue, or never enters it. */
  onRemoved(entry: ReceivedEntry<unknown>): void {
    const held = this.#entries.get(entry);
    if (held === undefined) return;
    held.messages -= 1;
    const bytes = held.messages === 0 ? held.bytes : 0;
    if (held.messages === 0) this.#entries.delete(entry);
    this.#add(-bytes, true);
    this.#bytesSinceRecount += bytes;
    if (this.#bytesSinceRecount > RECOUNT_BYTES) this.recount();
    else this.recountSoon();
  }

  /** Call when all frames and messages are dropped. */
  clear(): void {
    this.#entries.clear();
    this.#reservation = undefined;
    this.#add(-this.#queuedBytes);
  }

  /** Call when the retained bytes may have grown. Counting them takes a scan, so it is not done for each message. */
  recountSoon(delayMs: number = RECOUNT_MS): void {
    if (this.#siblings.has(this)) this.#timer ??= this.#clock.setTimeout(() => this.recount(), delayMs);
  }

  recount(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#bytesSinceRecount = 0;
    const bytes = this.#siblings.has(this) ? this.#countRetained() : 0;
    this.#account.add(bytes - this.#retainedBytes, false);
    this.#retainedBytes = bytes;
    // Timeouts release memory too.
    if (bytes > MIN_PREFETCH_BYTES) this.recountSoon(5 * RECOUNT_MS);
  }

  #endReservation(): number {
    const bytes = this.#reservation?.grantedBytes ?? 0;
    this.#reservation = undefined;
    return bytes;
  }

  #add(bytes: number, isProgress = false): void {
    this.#queuedBytes += bytes;
    this.#account.add(bytes, isProgress);
  }
}

/** Copies a small frame, because it would keep the socket's whole read buffer alive. */
export function withOwnBuffer(frame: MessageFrame): MessageFrame {
  const { buffer, start, end } = frame;
  if (2 * (end - start) > buffer.buffer.byteLength) return frame;
  const copy = Buffer.allocUnsafeSlow(end - start);
  copy.set(buffer.subarray(start, end));
  return { ...frame, buffer: copy, start: 0, end: copy.length };
}

/** Estimates the memory of an entry and that many of its messages. */
export function heldBytesOf({ payload, metadata }: ReceivedEntry<unknown>, messages: number): number {
  let bytes = ENTRY_BYTES + messages * HEAP_BYTES.message + 2 * (metadata.partitionKey?.length ?? 0);
  for (const { key, value } of metadata.properties ?? []) bytes += HEAP_BYTES.object + 2 * (key.length + value.length);
  // An uncompressed payload is a view of its frame.
  return bytes + (metadata.compression ? payload.length : payload.buffer.byteLength);
}
