import { MAX_BLOCKED_MS } from "../client-options.ts";
import type { Deployment } from "./program.ts";
import { type Call, failuresOf, type Store } from "./store.ts";

/** Follows one instance's circuit breaker through its log, checks it, and marks the failures that it excuses. */
export class Breaker {
  readonly #store: Store;
  readonly #threshold: number;
  readonly #instance: Call["instance"];
  readonly #mayBeStandby: boolean;
  /** The handler calls that have failed since the last success. */
  #streak: (readonly Call[])[] = [];
  /** The earlier part of the streak that the last success ended. */
  #endedStreak: (readonly Call[])[] = [];
  /** The calls of the streak whose updates had never failed before. These certainly count towards the threshold. */
  #newFailures = 0;
  #successMs = 0;
  #openedAtMs: number | undefined;
  #closedAtMs = Number.NEGATIVE_INFINITY;
  #probe: Call | undefined;

  constructor(store: Store, { worker }: Deployment, instance: Call["instance"]) {
    this.#store = store;
    this.#instance = instance;
    this.#threshold = worker.failureThreshold ?? Infinity;
    this.#mayBeStandby = worker.type === "Failover" && worker.retryMode === "retryTopic";
  }

  get isOpen(): boolean {
    return this.#openedAtMs !== undefined;
  }

  wasOpenSince(ms: number): boolean {
    return this.isOpen || this.#closedAtMs >= ms;
  }

  onWarning(code: unknown): void {
    if (code === "PULSEWIRE_CIRCUIT_OPEN") this.#open();
    if (code !== "PULSEWIRE_CIRCUIT_CLOSED") return;
    this.#openedAtMs = this.#probe = undefined;
    this.#closedAtMs = performance.now();
    this.#newFailures = 0;
  }

  onCallStarted(calls: readonly Call[]): void {
    const [call] = calls;
    for (const each of calls) each.isProbe = this.isOpen;
    if (this.isOpen) {
      this.#store.check("breaker", this.#probe?.result !== "running", "two probes run at once");
      this.#store.check("breaker", this.#probe?.result !== "applied", "it stays open after a successful probe");
      this.#probe = call;
    } else {
      // The worker hears of a failure a few microtasks after the store.
      const isLate = this.#newFailures >= this.#threshold && this.#streak.at(-1)?.[0]?.endMs !== call?.startMs;
      this.#store.check("breaker", !isLate, `it stays closed after ${this.#newFailures} updates failed in a row`);
    }
  }

  onCallEnded(calls: readonly Call[], result: Call["result"]): void {
    if (result === "applied") {
      const nowMs = performance.now();
      if (nowMs > this.#successMs) this.#endedStreak = this.#streak.filter(([call]) => call?.endMs !== nowMs);
      this.#successMs = nowMs;
      // The worker may hear of calls that end together in another order.
      this.#streak = this.#streak.filter(([call]) => call?.endMs === this.#successMs);
      this.#newFailures = 0;
    } else if (result === "failed" && this.#openedAtMs !== undefined) {
      const excuse = performance.now() - this.#openedAtMs < MAX_BLOCKED_MS ? "certain" : "possible";
      for (const call of calls) call.excuse = excuse;
    } else if (result === "failed") {
      this.#streak.push(calls);
      if (calls.every(({ update }) => failuresOf(update) === 1)) this.#newFailures += 1;
    }
  }

  #open(): void {
    // The worker may not have heard of a success at this very moment.
    if (performance.now() === this.#successMs) this.#streak.unshift(...this.#endedStreak.splice(0));
    const calls = this.#streak.flat();
    const count = Math.min(this.#streak.length, new Set(calls.map(({ update }) => update)).size);
    // An instance that gets only retries may see too few failures, so it also opens when the others stall.
    const standbyOpensOnStall = this.#mayBeStandby && calls.some(({ isLast }) => isLast);
    this.#store.check(
      "breaker",
      this.#store.ledger.passes({}, count >= this.#threshold, { standbyOpensOnStall }),
      `it opens after ${count} updates failed in a row`,
    );
    this.#openedAtMs = performance.now();
    this.#store.mayRefund(this.#instance);
    for (const call of calls) {
      call.excuse ??= "possible";
      call.hasOpenedBreaker ||= call.update.calls.every(
        (other) => calls.includes(other) && other.endMs > this.#successMs,
      );
    }
  }
}
