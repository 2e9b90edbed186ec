import { maxDecodedBytes, YOUNG_HEAP_BYTES } from "@pulsewire/protocol/internal";
import { MemoryBufferIsFullError } from "../errors.ts";
import { HeapGuard } from "./heap-guard.ts";

/** The part of the limit that is divided equally among the accounts. */
const SHARED_PART = 1 / 4;
/** Reservations stop here, which leaves room for data that arrives unasked. */
const RESERVABLE_PART = 3 / 4;
/** A reservation of up to this part never waits, so large messages do not delay ordinary ones. */
const SMALL_PART = 1 / 128;
/** An account that makes no progress for this long gives way to a waiting reservation. */
const STALL_MS = 3000;
const STALL_CHECK_MS = 500;
/** The busy accounts divide this part. Among thousands of idle ones, a share allows a few messages per round trip. */
const BUSY_PART = 1 / 128;
/** An account is busy if this many shares pass through it in a period. */
const BUSY_SHARES = 4;
const BUSY_PERIOD_MS = 1000;

/** The memory that a server holds for one caller. */
export interface MemoryAccount {
  /** The size at which the caller should apply backpressure. */
  readonly shareBytes: number;
  /**
   * Counts bytes, or releases them if negative. No-op once closed.
   *
   * @param isProgress whether the caller has shown that it is not stalled. By default, true for any count up to 0.
   */
  add(bytes: number, isProgress?: boolean): void;
  /**
   * Like {@link add}, but returns a promise if it has to wait for room. That never settles if the account closes.
   *
   * @param isOneOfMany makes even a small reservation wait
   */
  reserve(bytes: number, isOneOfMany?: boolean): Promise<void> | undefined;
  /**
   * Counts the objects of a session or partition, or releases them if negative. Backpressure cannot reduce those, so
   * they have their own limit for the process. No-op once closed.
   *
   * @throws MemoryBufferIsFullError if the heap has no room for them
   */
  addFixed(bytes: number): void;
  /** Call once those objects exist. Until then, they count on top of the measured heap. */
  markOpen?(): void;
  /** Call when the caller waits for the server's own work. That time does not count as a stall. */
  waitsFor?(work: Promise<unknown>): void;
  /** Releases everything. Idempotent. */
  close(): void;
}

interface Holder {
  bytes: number;
  fixedBytes: number;
  isOpening: boolean;
  /** The bytes added in the current period. */
  recentBytes: number;
  progressAtMs: number;
  /** Unsettled calls of {@link MemoryAccount.waitsFor}. */
  jobs: number;
  readonly onEvicted: () => void;
}

interface Reservation {
  readonly holder: Holder;
  readonly bytes: number;
  readonly resolve: () => void;
}

let processBudget: MemoryBudget | undefined;
let freeFixedBytes: number | undefined;

/** Returns the heap that is left beside the default budget. */
function maxFixedBytes(): number {
  const heapBytes = process.getBuiltinModule("v8").getHeapStatistics().heap_size_limit;
  return Math.max(maxDecodedBytes(), heapBytes - YOUNG_HEAP_BYTES - maxDecodedBytes());
}

/** Takes a delay that the server caused off the holder's time without progress. */
function discountDelay(holder: Holder, delayMs: number, nowMs: number): void {
  holder.progressAtMs = Math.min(nowMs, holder.progressAtMs + delayMs);
}

async function waitFor(holder: Holder, work: Promise<unknown>): Promise<void> {
  const startMs = performance.now();
  holder.jobs += 1;
  await work.catch(() => {});
  holder.jobs -= 1;
  const nowMs = performance.now();
  discountDelay(holder, nowMs - startMs, nowMs);
}

/** The budget's private operations, which its accounts call. */
interface Ledger {
  readonly shareOf: (holder: Holder) => number;
  readonly add: (holder: Holder, bytes: number, isProgress: boolean) => void;
  readonly reserve: (holder: Holder, bytes: number, isOneOfMany: boolean) => Promise<void> | undefined;
  readonly addFixed: (holder: Holder, bytes: number) => void;
  readonly close: (holder: Holder) => void;
}

/** A class, because an object of closures would add a kilobyte to each session. */
class Account implements MemoryAccount {
  readonly #ledger: Ledger;
  readonly #holder: Holder;
  readonly #maxShareBytes: number;

  constructor(ledger: Ledger, holder: Holder, maxShareBytes: number) {
    this.#ledger = ledger;
    this.#holder = holder;
    this.#maxShareBytes = maxShareBytes;
  }

  get shareBytes(): number {
    return Math.min(this.#maxShareBytes, this.#ledger.shareOf(this.#holder));
  }

  add(bytes: number, isProgress: boolean = bytes <= 0): void {
    if (bytes !== 0 || isProgress) this.#ledger.add(this.#holder, bytes, isProgress);
  }

  reserve(bytes: number, isOneOfMany = false): Promise<void> | undefined {
    return this.#ledger.reserve(this.#holder, bytes, isOneOfMany);
  }

  addFixed(bytes: number): void {
    this.#ledger.addFixed(this.#holder, bytes);
  }

  markOpen(): void {
    if (this.#holder.isOpening) HeapGuard.shared.addOpening(-this.#holder.fixedBytes);
    this.#holder.isOpening = false;
  }

  waitsFor(work: Promise<unknown>): void {
    void waitFor(this.#holder, work);
  }

  close(): void {
    this.#ledger.close(this.#holder);
  }
}

/**
 * Bounds the memory that a server holds for all its callers. Backpressure alone cannot, because permits cannot be taken
 * back and a caller may never read. So at the limit it evicts, of the accounts above their share, the one that has made
 * no progress for the longest time.
 *
 * It counts received frames, pending publishes, unsent replies and messages, receiver queues, chunks, the histories of
 * shared readers and the records of unacknowledged messages, on or off the heap. It does not count the embedded
 * broker's storage, binary connections and admin responses.
 */
export class MemoryBudget {
  readonly #limitBytes: number;
  readonly #holders: Set<Holder> = new Set();
  readonly #waiting: Set<Reservation> = new Set();
  readonly #busy: Set<Holder> = new Set();
  readonly #ledger: Ledger = {
    shareOf: (holder) => this.#shareOf(holder),
    add: (holder, bytes, isProgress) => this.#add(holder, bytes, isProgress),
    reserve: (holder, bytes, isOneOfMany) => this.#reserve(holder, bytes, isOneOfMany),
    addFixed: (holder, bytes) => this.#addFixed(holder, bytes),
    close: (holder) => this.#close(holder),
  };
  #periodEndMs = 0;
  #usedBytes = 0;
  #admission: NodeJS.Immediate | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(limitBytes: number) {
    this.#limitBytes = limitBytes;
  }

  /** The default for all servers in the process, since they share one heap. */
  static get shared(): MemoryBudget {
    processBudget ??= new MemoryBudget(maxDecodedBytes());
    return processBudget;
  }

  /**
   * @param onEvicted must drop what the caller holds. Runs in a microtask, after the account has closed.
   * @param maxShareBytes caps {@link MemoryAccount.shareBytes}
   */
  open(onEvicted: () => void, maxShareBytes: number = Number.POSITIVE_INFINITY): MemoryAccount {
    const holder = { bytes: 0, fixedBytes: 0, isOpening: true, recentBytes: 0, progressAtMs: 0, jobs: 0, onEvicted };
    this.#holders.add(holder);
    return new Account(this.#ledger, holder, maxShareBytes);
  }

  get #shareBytes(): number {
    return (this.#limitBytes * SHARED_PART) / Math.max(1, this.#holders.size);
  }

  #shareOf(holder: Holder): number {
    return Math.max(this.#shareBytes, this.#busy.has(holder) ? (this.#limitBytes * BUSY_PART) / this.#busy.size : 0);
  }

  #trackBusy(holder: Holder, bytes: number, nowMs: number): void {
    const busyBytes = BUSY_SHARES * this.#shareBytes;
    if (nowMs >= this.#periodEndMs) {
      this.#periodEndMs = nowMs + BUSY_PERIOD_MS;
      for (const each of this.#busy) if (each.recentBytes <= busyBytes) this.#busy.delete(each);
      for (const each of this.#holders) each.recentBytes = 0;
    }
    holder.recentBytes += bytes;
    if (holder.recentBytes > busyBytes) this.#busy.add(holder);
  }

  #addFixed(holder: Holder, bytes: number): void {
    if (!this.#holders.has(holder)) return;
    freeFixedBytes ??= maxFixedBytes();
    if (bytes > freeFixedBytes) throw new MemoryBufferIsFullError("too many sessions and partitions for the heap size");
    const guard = HeapGuard.shared;
    if (bytes <= 0) guard.release(-bytes);
    else if (!guard.take(bytes)) throw new MemoryBufferIsFullError("the heap has no room for another session");
    if (holder.isOpening) guard.addOpening(bytes);
    freeFixedBytes -= bytes;
    holder.fixedBytes += bytes;
  }

  #add(holder: Holder, bytes: number, isProgress = false): void {
    if (!this.#holders.has(holder)) return;
    const nowMs = performance.now();
    if (isProgress || holder.bytes <= this.#shareBytes) holder.progressAtMs = nowMs;
    if (bytes > 0) this.#trackBusy(holder, bytes, nowMs);
    holder.bytes += bytes;
    this.#usedBytes += bytes;
    const limitBytes = Math.min(this.#limitBytes, Math.max(0, this.#usedBytes - HeapGuard.shared.addBuffered(bytes)));
    while (this.#usedBytes > limitBytes && this.#evict(Number.POSITIVE_INFINITY, undefined, limitBytes));
    if (bytes < 0) this.#admitSoon();
  }

  #reserve(holder: Holder, bytes: number, isOneOfMany: boolean): Promise<void> | undefined {
    if (!this.#holders.has(holder)) return new Promise(() => {});
    const isSmall = !isOneOfMany && bytes <= this.#limitBytes * SMALL_PART;
    if (isSmall || (this.#admission === undefined && this.#fits(bytes))) {
      this.#add(holder, bytes);
      return undefined;
    }
    this.#timer ??= this.#startStallChecks();
    return new Promise((resolve) => this.#waiting.add({ holder, bytes, resolve }));
  }

  #startStallChecks(): NodeJS.Timeout {
    let dueMs = performance.now() + STALL_CHECK_MS;
    return setInterval(() => {
      const nowMs = performance.now();
      // No caller can make progress while the event loop is blocked.
      if (nowMs > dueMs) for (const holder of this.#holders) discountDelay(holder, nowMs - dueMs, nowMs);
      dueMs = nowMs + STALL_CHECK_MS;
      do this.#admit();
      while (this.#waiting.size > 0 && this.#evictStalled());
    }, STALL_CHECK_MS).unref();
  }

  /** Anything fits once no account exceeds its share, so no reservation waits forever. */
  #fits(bytes: number): boolean {
    return this.#usedBytes <= Math.max(this.#limitBytes * RESERVABLE_PART - bytes, this.#limitBytes * SHARED_PART);
  }

  /** Waiting accounts go last, since the wait may be what stalls them. None is evicted to make room for itself. */
  #evictStalled(): boolean {
    const sinceMs = performance.now() - STALL_MS;
    const waiters = new Set(Array.from(this.#waiting, ({ holder }) => holder));
    const hasJobs = (holder: Holder): boolean => holder.jobs > 0;
    if (this.#evict(sinceMs, (holder) => hasJobs(holder) || waiters.has(holder))) return true;
    return waiters.size > 1 && this.#evict(sinceMs, hasJobs);
  }

  /** Deferred, because bytes that leave a receiver queue are counted again once their message is received. */
  #admitSoon(): void {
    if (this.#waiting.size > 0) this.#admission ??= setImmediate(() => this.#admit());
  }

  #admit(): void {
    this.#admission = undefined;
    for (const next of this.#waiting) {
      if (!this.#fits(next.bytes)) continue;
      this.#waiting.delete(next);
      this.#add(next.holder, next.bytes, true);
      next.resolve();
    }
    if (this.#waiting.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  /** Returns false if every account above its share has made progress since then. */
  #evict(sinceMs: number, isSpared?: (holder: Holder) => boolean, limitBytes = this.#limitBytes): boolean {
    const sharedBytes = limitBytes * SHARED_PART;
    const share = Math.max(sharedBytes / Math.max(1, this.#holders.size), this.#smallAccountBytes(sharedBytes));
    let oldest: Holder | undefined;
    for (const holder of this.#holders) {
      if (holder.bytes <= share || isSpared?.(holder)) continue;
      if (holder.progressAtMs < (oldest?.progressAtMs ?? sinceMs)) oldest = holder;
    }
    if (oldest === undefined) return false;
    this.#close(oldest);
    queueMicrotask(oldest.onEvicted);
    return true;
  }

  /**
   * Returns the size below which all accounts together fit into the shared part. Among thousands of callers, a few
   * prefetched messages exceed a share, and evicting their slow but harmless caller would free almost nothing. So those
   * accounts are never evicted. Any account can exceed its share with a large message, or with messages that it had
   * already requested.
   */
  #smallAccountBytes(sharedBytes: number): number {
    const totalByBits = new Float64Array(64);
    for (const { bytes } of this.#holders) {
      const bits = Math.ceil(Math.log2(Math.max(1, bytes)));
      totalByBits[bits] = (totalByBits[bits] ?? 0) + bytes;
    }
    let total = 0;
    for (const [bits, bytes] of totalByBits.entries()) {
      total += bytes;
      if (total > sharedBytes) return 2 ** (bits - 1);
    }
    return Number.POSITIVE_INFINITY;
  }

  #close(holder: Holder): void {
    this.#addFixed(holder, -holder.fixedBytes);
    if (!this.#holders.delete(holder)) return;
    this.#busy.delete(holder);
    this.#usedBytes -= holder.bytes;
    HeapGuard.shared.addBuffered(-holder.bytes);
    for (const waiting of this.#waiting) if (waiting.holder === holder) this.#waiting.delete(waiting);
    this.#admitSoon();
  }
}
