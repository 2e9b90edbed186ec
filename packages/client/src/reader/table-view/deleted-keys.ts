// A compaction that ends during a load removes tombstones whose keys the load has already read, and the broker does not
// report that. It removes those keys too, so a second read, begun after the first, does not find them.

import type { UnreadableMessage } from "../../consumer/consumer.ts";
import type { ClientContext } from "../../core/client-context.ts";
import type { PulsarError } from "../../errors.ts";
import type { Reader } from "../reader.ts";
import { ReadProgress } from "./read-progress.ts";

/** Opens another reader at the start of the compacted topic. Resolves with undefined if the broker allows none. */
export type OpenSecondReader = (
  signal: AbortSignal,
  onUnreadable: (entry: UnreadableMessage) => void,
) => Promise<Reader<unknown> | undefined>;

interface Parts {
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
      if (!(await this.#readAgain(unseen, signal, isObsolete))) return;
      // A key is also missing if a compaction has replaced its message with one after the second read's end.
      await this.#parts.progress.untilCaughtUp(signal, isObsolete);
      if (!isObsolete()) for (const key of unseen) table.delete(key);
    } finally {
      if (this.#unseen === unseen) this.#unseen = undefined;
    }
  }

  /** Returns false if a key that stays unseen may still exist. */
  async #readAgain(unseen: Set<string>, signal: AbortSignal, isObsolete: () => boolean): Promise<boolean> {
    const { open, context, failureOf } = this.#parts;
    let isWhole = true;
    let failure: PulsarError | undefined;
    let progress: ReadProgress | undefined;
    const reader = await open(signal, (entry) => {
      isWhole = false;
      failure ??= failureOf(entry);
      progress?.onProgress();
    });
    if (reader === undefined) return false;
    try {
      progress = new ReadProgress(reader, context.clock, context.operationTimeoutMs);
      void progress.follow(({ key }) => {
        if (key !== undefined) unseen.delete(key);
      });
      await progress.untilCaughtUp(signal, () => unseen.size === 0 || isObsolete());
    } finally {
      await reader.close();
    }
    if (unseen.size === 0 || isObsolete()) return true;
    if (failure !== undefined) throw failure;
    return isWhole;
  }
}
