// A load can go wrong in two ways that the broker does not report, so a second read follows it.
// - A compaction removes tombstones whose keys the load has already read. It removes those keys too.
// - After a seek, Apache Pulsar can skip compacted messages. The second read has a new subscription, and needs no seek.

import type { UnreadableMessage } from "../../consumer/consumer.ts";
import type { ClientContext } from "../../core/client-context.ts";
import { NotConnectedError, type PulsarError } from "../../errors.ts";
import { hasCode } from "../../util/has-code.ts";
import type { Reader } from "../reader.ts";
import { ReadProgress } from "./read-progress.ts";

const MAX_READS = 5;

export interface SecondReadListeners {
  readonly onUnreadable: (entry: UnreadableMessage) => void;
  /** Apache Pulsar 4.0 skips messages, or sends none, if a compacted read resumes in a deleted ledger. */
  readonly onInterrupted: () => void;
}

/** Opens another reader at the start of the compacted topic. Resolves with undefined if the broker allows none. */
export type OpenSecondReader = (
  signal: AbortSignal,
  listeners: SecondReadListeners,
) => Promise<Reader<unknown> | undefined>;

interface Parts {
  readonly topic: string;
  readonly open: OpenSecondReader;
  readonly context: Pick<ClientContext, "clock" | "operationTimeoutMs">;
  /** The progress of the view's own reader. */
  readonly progress: ReadProgress;
  /** Returns undefined for an entry that the view may skip. */
  readonly failureOf: (entry: UnreadableMessage) => PulsarError | undefined;
}

interface Comparison {
  readonly table: ReadonlyMap<string, unknown>;
  /** The table's keys that neither reader has come across since the check began. */
  readonly unseen: Set<string>;
  /** Keys that the second read has found, and that the table lacked at the time. */
  readonly absent: Set<string>;
}

/** Compares a loaded table with a second read of the topic. */
export class LoadCheck {
  readonly #parts: Parts;
  /** The keys that the current load has deleted. */
  #deleted: Set<string> | undefined = new Set();
  #unseen: Set<string> | undefined;
  #isReload = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  onReload(): void {
    this.#deleted = new Set();
    this.#isReload = true;
  }

  /** Call for each message of the view's own reader. */
  onKey(key: string, isDeleted: boolean): void {
    this.#unseen?.delete(key);
    if (isDeleted) this.#deleted?.add(key);
  }

  /**
   * Removes the keys that the topic no longer has. Returns false if the table lacks keys, and must be loaded again.
   *
   * @param isObsolete ends the check early, because the table will be loaded again anyway
   */
  async run(table: Map<string, unknown>, signal: AbortSignal, isObsolete: () => boolean): Promise<boolean> {
    const deleted = this.#deleted;
    const unseen = new Set(table.keys());
    const absent = new Set<string>();
    this.#unseen = unseen;
    try {
      if ((table.size === 0 && !this.#isReload) || isObsolete()) return true;
      const isComplete = await this.#read({ table, unseen, absent }, signal, isObsolete);
      // Newer messages explain the other differences.
      await this.#parts.progress.untilCaughtUp(signal, isObsolete);
      if (isObsolete()) return true;
      if (isComplete) for (const key of unseen) table.delete(key);
      return ![...absent].some((key) => !table.has(key) && deleted?.has(key) === false);
    } finally {
      if (this.#unseen === unseen) this.#unseen = undefined;
      if (this.#deleted === deleted) this.#deleted = undefined;
    }
  }

  /** Returns false if a key that stays unseen may still exist. */
  async #read(comparison: Comparison, signal: AbortSignal, isObsolete: () => boolean): Promise<boolean> {
    for (let reads = 0; reads < MAX_READS; reads++) {
      const outcome = await this.#readOnce(comparison, signal, isObsolete);
      if (outcome !== "interrupted") return outcome === "complete";
    }
    if (comparison.unseen.size === 0) return true;
    const { topic } = this.#parts;
    throw new NotConnectedError(`the table view's second read was interrupted ${MAX_READS} times`, { topic });
  }

  async #readOnce(
    { table, unseen, absent }: Comparison,
    signal: AbortSignal,
    isObsolete: () => boolean,
  ): Promise<"complete" | "incomplete" | "interrupted"> {
    const { open, context, failureOf } = this.#parts;
    let isInterrupted = false;
    let hasSkipped = false;
    let failure: PulsarError | undefined;
    let progress: ReadProgress | undefined;
    const reader = await open(signal, {
      onUnreadable: (entry) => {
        hasSkipped = true;
        failure ??= failureOf(entry);
        progress?.onProgress();
      },
      onInterrupted: () => {
        isInterrupted = true;
      },
    });
    if (reader === undefined) return "incomplete";
    try {
      progress = new ReadProgress(reader, context.clock, context.operationTimeoutMs);
      void progress.follow(({ key, data }) => {
        if (key === undefined || unseen.delete(key)) return;
        if (data.length === 0) absent.delete(key);
        else if (!table.has(key)) absent.add(key);
      });
      await progress.untilCaughtUp(signal, isObsolete);
    } catch (error) {
      if (!isInterrupted || !hasCode(error, "TIMEOUT")) throw error;
    } finally {
      await reader.close();
    }
    if (isObsolete()) return "complete";
    if (isInterrupted) return "interrupted";
    if (unseen.size === 0) return "complete";
    if (failure !== undefined) throw failure;
    return hasSkipped ? "incomplete" : "complete";
  }
}
