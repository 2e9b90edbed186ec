import type { Clock, Timer } from "@pulsewire/protocol/internal";

const WINDOW_MS = 60_000;
const LOGGED_PER_WINDOW = 10;
const SUMMARY_AFTER_MS = 10_000;
// A reason may contain an id, so there can be any number of them.
const MAX_COUNTED_REASONS = 100;
const MAX_SHOWN_REASONS = 3;
const MAX_REASON_LENGTH = 200;

interface Tally {
  windowEndMs: number;
  remaining: number;
  omitted: number;
  readonly reasons: Map<string, number>;
}

/** Decides which failures are logged one by one, and summarizes the others. */
export class FailureLog {
  readonly #clock: Clock;
  readonly #onSummary: (text: string) => void;
  readonly #tallies: Map<string, Tally> = new Map();
  #timer: Timer | undefined;
  #isClosed = false;

  /** @param onSummary gets the rest of a sentence that names the source of the failures */
  constructor(clock: Clock, onSummary: (text: string) => void) {
    this.#clock = clock;
    this.#onSummary = onSummary;
  }

  /**
   * Counts a failure, and returns whether to log it.
   *
   * @param kind a singular noun. Each kind has its own limit, so that a frequent one cannot hide another.
   */
  record(kind: string, reason: string): boolean {
    const nowMs = this.#clock.monotonicNow();
    const tally: Tally = this.#tallies.get(kind) ?? {
      windowEndMs: nowMs,
      remaining: 0,
      omitted: 0,
      reasons: new Map(),
    };
    this.#tallies.set(kind, tally);
    if (nowMs >= tally.windowEndMs) {
      // While a storm lasts, one example per window is enough.
      const isStorm = tally.remaining < 0 && nowMs < tally.windowEndMs + SUMMARY_AFTER_MS;
      tally.remaining = isStorm ? 1 : LOGGED_PER_WINDOW;
      tally.windowEndMs = nowMs + WINDOW_MS;
    }
    if (--tally.remaining >= 0) return true;
    tally.omitted += 1;
    const key = reason.slice(0, MAX_REASON_LENGTH);
    const count = tally.reasons.get(key) ?? 0;
    if (count > 0 || tally.reasons.size < MAX_COUNTED_REASONS) tally.reasons.set(key, count + 1);
    if (this.#isClosed) queueMicrotask(() => this.flush());
    else this.#timer ??= this.#clock.setTimeout(() => this.flush(), SUMMARY_AFTER_MS);
    return false;
  }

  reopen(): void {
    this.#isClosed = false;
  }

  /** Stops delaying summaries. A send that a forced close has abandoned can still fail afterwards. */
  close(): void {
    this.#isClosed = true;
    this.flush();
  }

  /** Reports the pending summaries now. Call on close, because the timer does not keep the process alive. */
  flush(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const [kind, tally] of this.#tallies) {
      const { omitted, reasons } = tally;
      if (omitted === 0) continue;
      const shown = [...reasons].sort(([, a], [, b]) => b - a).slice(0, MAX_SHOWN_REASONS);
      const others = shown.reduce((rest, [, count]) => rest - count, omitted);
      if (others > 0) shown.push(["other reasons", others]);
      tally.omitted = 0;
      reasons.clear();
      const list = shown.map(([reason, count]) => `${reason} (${count})`).join("; ");
      this.#onSummary(`had ${omitted} more ${kind}${omitted === 1 ? "" : "s"}: ${list}`);
    }
  }
}
