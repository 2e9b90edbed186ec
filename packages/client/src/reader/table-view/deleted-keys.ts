// A compaction that ends during a load removes tombstones whose keys the load has already read, and the broker does not
// report that. It removes those keys too, so a second read, begun after the first, does not find them.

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

/** Removes the keys from a loaded table that the topic no longer has. */
export class DeletedKeys {
  readonly #parts: Parts;
  /** The keys that neither reader has come across since the check began. */
  #unseen: Set<string> | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Call for each message of the view's own reader. */
  onKey(key: string): void {
    this.#unseen?.delete(key);
  }

  /** @param isObsolete ends the check early, because the table will be loaded again */
  async removeFrom(table: Map<string, unknown>, signal: AbortSignal, isObsolete: () => boolean): Promise<void> {
    if (table.size === 0 || isObsolete()) return;
    const unseen = new Set(table.keys());
    this.#unseen = unseen;
    try {
      if (!(await this.#read(unseen, signal, isObsolete))) return;
      // A key is also missing if a compaction has replaced its message with one after the second read's end.
      await this.#parts.progress.untilCaughtUp(signal, isObsolete);
      if (!isObsolete()) for (const key of unseen) table.delete(key);
    } finally {
      if (this.#unseen === unseen) this.#unseen = undefined;
    }
  }

  /** Returns false if a key that stays unseen may still exist. */
  async #read(unseen: Set<string>, signal: AbortSignal, isObsolete: () => boolean): Promise<boolean> {
    for (let reads = 0; reads < MAX_READS; reads++) {
      const outcome = await this.#readOnce(unseen, signal, () => unseen.size === 0 || isObsolete());
      if (outcome !== "interrupted") return outcome === "complete";
    }
    const { topic } = this.#parts;
    throw new NotConnectedError(`the table view's check for deleted keys was interrupted ${MAX_READS} times`, {
      topic,
    });
  }

  async #readOnce(
    unseen: Set<string>,
    signal: AbortSignal,
    isDone: () => boolean,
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
      void progress.follow(({ key }) => {
        if (key !== undefined) unseen.delete(key);
      });
      await progress.untilCaughtUp(signal, isDone);
    } catch (error) {
      if (!isInterrupted || !hasCode(error, "TIMEOUT")) throw error;
    } finally {
      await reader.close();
    }
    if (isDone()) return "complete";
    if (isInterrupted) return "interrupted";
    if (failure !== undefined) throw failure;
    return hasSkipped ? "incomplete" : "complete";
  }
}
