import type { Clock, Timer } from "../../util/clock.ts";

/** A min-heap of delayed entries by delivery time, with one timer for the earliest. */
export class DelayedEntries {
  readonly #clock: Clock;
  readonly #onDue: () => void;
  // Parallel arrays avoid allocating an object per entry.
  readonly #times: number[] = [];
  readonly #ledgerIds: number[] = [];
  readonly #entryIds: number[] = [];
  #timer: Timer | undefined;
  #timerAt = Number.POSITIVE_INFINITY;

  /** @param onDue called when at least one entry is due */
  constructor(clock: Clock, onDue: () => void) {
    this.#clock = clock;
    this.#onDue = onDue;
  }

  get size(): number {
    return this.#times.length;
  }

  add(deliverAtMs: number, ledgerId: number, entryId: number): void {
    let at = this.#times.length;
    this.#times.push(deliverAtMs);
    this.#ledgerIds.push(ledgerId);
    this.#entryIds.push(entryId);
    while (at > 0) {
      const parent = (at - 1) >>> 1;
      if ((this.#times[parent] as number) <= deliverAtMs) break;
      this.#swap(at, parent);
      at = parent;
    }
    this.#setTimer();
  }

  /** Removes and visits all due entries, earliest first. */
  takeDue(take: (ledgerId: number, entryId: number) => void, now: number = this.#clock.now()): void {
    while (this.#times.length > 0 && (this.#times[0] as number) <= now) {
      const ledgerId = this.#ledgerIds[0] as number;
      const entryId = this.#entryIds[0] as number;
      this.#removeFirst();
      take(ledgerId, entryId);
    }
    this.#setTimer();
  }

  clear(): void {
    this.#times.length = 0;
    this.#ledgerIds.length = 0;
    this.#entryIds.length = 0;
    this.#setTimer();
  }

  #removeFirst(): void {
    this.#swap(0, this.#times.length - 1);
    this.#times.pop();
    this.#ledgerIds.pop();
    this.#entryIds.pop();
    const count = this.#times.length;
    for (let at = 0; ;) {
      let least = at;
      for (let child = 2 * at + 1; child <= 2 * at + 2 && child < count; child++) {
        if ((this.#times[child] as number) < (this.#times[least] as number)) least = child;
      }
      if (least === at) return;
      this.#swap(at, least);
      at = least;
    }
  }

  #swap(a: number, b: number): void {
    for (const list of [this.#times, this.#ledgerIds, this.#entryIds]) {
      const value = list[a] as number;
      list[a] = list[b] as number;
      list[b] = value;
    }
  }

  #setTimer(): void {
    const next = this.#times[0] ?? Number.POSITIVE_INFINITY;
    if (next === this.#timerAt) return;
    this.#clock.clearTimeout(this.#timer);
    this.#timerAt = next;
    this.#timer =
      next === Number.POSITIVE_INFINITY ? undefined : this.#clock.setTimeout(this.#onTimer, next - this.#clock.now());
  }

  readonly #onTimer = (): void => {
    this.#timer = undefined;
    this.#timerAt = Number.POSITIVE_INFINITY;
    // The timer fires early if the delay exceeds the maximum timeout.
    if (this.#times.length > 0 && (this.#times[0] as number) <= this.#clock.now()) this.#onDue();
    else this.#setTimer();
  };
}
