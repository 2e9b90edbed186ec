import { compareInt64, type MessageIdData } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/protocol/internal";

/** How long a consumer with free permits waits for the entry, in case it is the last one in the topic. */
const TIMEOUT_MS = 5000;

interface Expected extends Pick<MessageIdData, "ledgerId" | "entryId"> {
  /** Set if the application may still acknowledge the entry, which cancels its redelivery. */
  readonly mayBeAcknowledged?: () => boolean;
}

/**
 * Detects entries that Apache Pulsar skips after a redelivery on Exclusive and Failover subscriptions. A read that was in
 * flight delivers its entries in the old epoch, and can move the rewound cursor past them (PIP-269). So every entry of
 * an old epoch that the client drops must arrive again before any later one. Pulsar 5 can also discard that read, so the
 * same applies to the last entry that the application received, unless it is acknowledged.
 */
export class RewindCheck {
  readonly #clock: Clock;
  readonly #hasPermits: () => boolean;
  readonly #redeliver: () => void;
  /** In topic order. */
  #expected: Expected[] = [];
  #wasIdle = false;
  #timer: Timer | undefined;

  constructor(clock: Clock, hasPermits: () => boolean, redeliver: () => void) {
    this.#clock = clock;
    this.#hasPermits = hasPermits;
    this.#redeliver = redeliver;
  }

  /** Records an entry of an old epoch. */
  expect(id: Expected): void {
    const index = this.#expected.findLastIndex((other) => compare(other, id) < 0) + 1;
    const next = this.#expected[index];
    if (next === undefined || compare(next, id) > 0) this.#expected.splice(index, 0, id);
    this.#wasIdle = true;
    this.#arm();
  }

  /** Checks an entry of the current epoch, and requests another redelivery if the broker has skipped one. */
  check(id: MessageIdData): void {
    const expected = this.#next();
    if (expected === undefined) return;
    this.#wasIdle = false;
    const order = compare(id, expected);
    if (order === 0) this.#expected.shift();
    if (order > 0 || this.#expected.length === 0) this.clear();
    if (order > 0) this.#redeliver();
  }

  clear(): void {
    this.#expected = [];
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #next(): Expected | undefined {
    while (this.#expected[0]?.mayBeAcknowledged?.() === true) this.#expected.shift();
    return this.#expected[0];
  }

  #arm(): void {
    this.#timer ??= this.#clock.setTimeout(() => {
      this.#timer = undefined;
      if (this.#next() === undefined) return;
      const isStalled = this.#wasIdle && this.#hasPermits();
      this.#wasIdle = this.#hasPermits();
      if (isStalled) {
        this.clear();
        this.#redeliver();
      } else this.#arm();
    }, TIMEOUT_MS);
  }
}

function compare(a: Expected, b: Expected): number {
  return compareInt64(a.ledgerId, b.ledgerId) || compareInt64(a.entryId, b.entryId);
}
