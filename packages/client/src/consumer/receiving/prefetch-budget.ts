/** The part of an equal share that a queue gets whatever the others hold, so that none can stop another. */
const GUARANTEED_SHARE = 1 / 4;
/** The part of the limit that follows the traffic. Fixed queues divide the rest equally. */
const EARNED_SHARE = 1 / 2;
/** The room earned for each byte received. It is small, because a burst leaves its last permits unused. */
const EARNED_PER_BYTE = 1 / 16;
/** A queue gets more than an equal share only while all permits stand for less than this multiple of the limit. */
const OVERCOMMIT = 1.5;
/** Past this multiple, a queue gets only its guaranteed share. Topics that come one by one each had a larger share. */
const MAX_OVERCOMMIT = 2.5;

/** The objects of a queued message. Thousands of queues with tiny messages would otherwise fill the heap. */
export const MESSAGE_OVERHEAD_BYTES = 1024;

/**
 * Divides a consumer's byte limit among its receiver queues, each of which has a {@link PrefetchShare}.
 *
 * Permits cannot be taken back, so an idle queue must not get many, and those that it has must not slow a busy one.
 * A queue therefore earns room by receiving, and loses it as the others receive. No queue waits for another. A queue
 * that falls idle keeps its permits, so their sum has a limit too.
 */
export class PrefetchBudget {
  readonly limitBytes: number;
  /** Returns the number of queues, including the disconnected ones. */
  readonly countQueues: () => number;
  /** The sums over all shares, which update them. */
  readonly totals = { queuedBytes: 0, reservedBytes: 0, reservations: 0, creditedBytes: 0 };

  constructor(limitBytes: number, countQueues: () => number) {
    this.limitBytes = limitBytes;
    this.countQueues = countQueues;
  }
}

/** One receiver queue's part of a {@link PrefetchBudget}. */
export class PrefetchShare {
  readonly #budget: PrefetchBudget;
  /** The most that all queues together can have earned. */
  readonly #poolBytes: number;
  #queuedBytes = 0;
  #reservedBytes = 0;
  #earnedBytes = 0;
  /** The budget's `creditedBytes` when `#earnedBytes` was last right. */
  #earnedAt = 0;

  constructor(budget: PrefetchBudget) {
    this.#budget = budget;
    this.#poolBytes = budget.limitBytes * EARNED_SHARE;
  }

  /** The limit of a fixed queue, which takes all the permits that it may have even if it is idle. */
  get fixedBytes(): number {
    const equalBytes = this.#equalBytes;
    const ownBytes = equalBytes * (1 - EARNED_SHARE) + this.#settleEarned();
    return Math.max(equalBytes * GUARANTEED_SHARE, Math.min(ownBytes, this.#grantableBytes));
  }

  /** The limit of a queue that grows on demand. It may also have what the others have not reserved. */
  get onDemandBytes(): number {
    const { limitBytes, totals } = this.#budget;
    return Math.max(
      (limitBytes * GUARANTEED_SHARE) / Math.max(1, totals.reservations),
      limitBytes - (totals.reservedBytes - this.#reservedBytes),
      Math.min(this.#settleEarned(), this.#grantableBytes),
    );
  }

  get #equalBytes(): number {
    return this.#budget.limitBytes / Math.max(1, this.#budget.countQueues());
  }

  /** The bytes left after the messages and permits of the other queues. */
  get #grantableBytes(): number {
    const { limitBytes, totals } = this.#budget;
    const othersBytes = totals.reservedBytes - this.#reservedBytes;
    const leastBytes = Math.min(this.#equalBytes, limitBytes * MAX_OVERCOMMIT - othersBytes);
    return Math.min(this.unusedBytes, Math.max(limitBytes * OVERCOMMIT - othersBytes, leastBytes));
  }

  /** The bytes left after the messages of the other queues. */
  get unusedBytes(): number {
    const { limitBytes, totals } = this.#budget;
    return limitBytes - (totals.queuedBytes - this.#queuedBytes);
  }

  onEntry(bytes: number, messages: number): void {
    const { totals } = this.#budget;
    const credit = (bytes + messages * MESSAGE_OVERHEAD_BYTES) * EARNED_PER_BYTE;
    const othersBytes = this.#poolBytes - this.#settleEarned();
    this.#earnedBytes = this.#poolBytes - othersBytes * Math.exp(-credit / this.#poolBytes);
    totals.creditedBytes += credit;
    this.#earnedAt = totals.creditedBytes;
  }

  setQueued(bytes: number): void {
    this.#budget.totals.queuedBytes += bytes - this.#queuedBytes;
    this.#queuedBytes = bytes;
  }

  /** @param bytes what the queue would hold if the broker used all its permits */
  setReserved(bytes: number): void {
    const { totals } = this.#budget;
    totals.reservations += Math.sign(bytes) - Math.sign(this.#reservedBytes);
    totals.reservedBytes += bytes - this.#reservedBytes;
    this.#reservedBytes = bytes;
  }

  /** Deducts what the other queues have earned from this one, and returns the rest. No entry has to visit them all. */
  #settleEarned(): number {
    const { creditedBytes } = this.#budget.totals;
    if (this.#earnedBytes > 0 && creditedBytes > this.#earnedAt)
      this.#earnedBytes *= Math.exp((this.#earnedAt - creditedBytes) / this.#poolBytes);
    this.#earnedAt = creditedBytes;
    return this.#earnedBytes;
  }
}
