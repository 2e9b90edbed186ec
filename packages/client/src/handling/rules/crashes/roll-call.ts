import { type Clock, Deferred, resolvesWithin } from "@pulsewire/protocol/internal";

/** The time that a process has to answer. `decisive` applies if its silence can make a dead letter. */
const ANSWER_MS = { usual: 300, decisive: 3000 } as const;

/** Limits the extra time that other processes get to reconnect. */
const MAX_RECONNECT_MS = 30_000;

/**
 * Asks the processes that have marked an entry whether they are alive. That tells a crashed process from one that only
 * lost the entry, as through a topic unload or a timeout. The question is the `asks` field of a record, and a living
 * process answers with a new record.
 */
export class RollCall {
  readonly #clock: Clock;
  /** The processes that have not answered yet. */
  readonly #asked: Map<string, { atMs: number | undefined; readonly answer: Deferred<void> }> = new Map();
  #disconnectedAtMs: number | undefined;
  /** The time by which other processes should have reconnected after a broker outage that this process has seen too. */
  #reconnectedByMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The processes that the next record must ask. */
  get unasked(): string[] {
    return [...this.#asked].filter(([, { atMs }]) => atMs === undefined).map(([process]) => process);
  }

  onAsked(processes: readonly string[]): void {
    for (const process of processes) {
      const asked = this.#asked.get(process);
      if (asked !== undefined) asked.atMs ??= this.#clock.monotonicNow();
    }
  }

  onAnswer(process: string): void {
    this.#asked.get(process)?.answer.resolve();
    this.#asked.delete(process);
  }

  /** Ends the waits without blaming a process, because its answer would no longer be read. */
  close(): void {
    for (const { answer } of this.#asked.values()) answer.resolve();
  }

  onDisconnected(): void {
    this.#disconnectedAtMs ??= this.#clock.monotonicNow();
  }

  onReconnected(): void {
    const nowMs = this.#clock.monotonicNow();
    // Another process's reconnect backoff is about as long as the outage has lasted.
    this.#reconnectedByMs = nowMs + Math.min(MAX_RECONNECT_MS, nowMs - (this.#disconnectedAtMs ?? nowMs));
    this.#disconnectedAtMs = undefined;
  }

  /**
   * Returns the processes that stay silent. Each is asked only once, so later calls need not wait for it.
   *
   * @param store publishes a record with {@link unasked}
   * @param isDecisive whether the result can make a dead letter, which justifies a longer wait
   */
  async findSilent(
    processes: readonly string[],
    store: () => Promise<unknown>,
    isDecisive: boolean,
  ): Promise<string[]> {
    const questions = processes.map((process) => {
      const asked = this.#asked.get(process) ?? { atMs: undefined, answer: new Deferred<void>() };
      this.#asked.set(process, asked);
      return asked;
    });
    if (questions.some(({ atMs }) => atMs === undefined)) await store();
    for (const { atMs, answer } of questions) {
      while (atMs !== undefined && !answer.isSettled) {
        const endMs = isDecisive ? Math.max(atMs, this.#reconnectedByMs) + ANSWER_MS.decisive : atMs + ANSWER_MS.usual;
        const leftMs = endMs - this.#clock.monotonicNow();
        if (leftMs <= 0) break;
        await resolvesWithin(answer.promise, leftMs, this.#clock);
      }
    }
    return processes.filter((_, index) => questions[index]?.answer.isSettled === false);
  }
}
