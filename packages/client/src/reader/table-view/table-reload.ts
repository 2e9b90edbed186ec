import { MessageId } from "@pulsewire/protocol";
import { type Clock, untilAborted } from "@pulsewire/protocol/internal";
import { sleep } from "../../util/sleep.ts";
import type { Reader } from "../reader.ts";
import type { ReadProgress } from "./read-progress.ts";

const RETRY_MS = 1000;

interface Parts<T> {
  readonly reader: Reader<T>;
  readonly progress: ReadProgress;
  readonly clock: Clock;
  readonly onLoaded: (entries: ReadonlyMap<string, T>) => void;
  readonly onFailed: (error: unknown) => void;
}

/** Reads a topic's new history into a second table, so that the view never shows half of it. */
export class TableReload<T> {
  /** Set during a reload. Messages go here instead of into the view. */
  entries: Map<string, T> | undefined;
  readonly #parts: Parts<T>;
  #attempt: Promise<void> | undefined;
  #changes = 0;

  constructor(parts: Parts<T>) {
    this.#parts = parts;
  }

  /** Call whenever a partition finds another history. */
  start(): void {
    this.#changes += 1;
    this.entries = new Map();
    if (this.#attempt === undefined) this.#run(0);
  }

  /** Waits until the view has all existing messages of the current history. Rejects if an attempt to reload fails. */
  async untilCaughtUp(signal: AbortSignal | undefined): Promise<void> {
    let changes = 0;
    const hasChanged = (): boolean => changes !== this.#changes;
    do {
      changes = this.#changes;
      const attempt = this.#attempt;
      if (attempt !== undefined) await untilAborted(signal, () => attempt);
      await this.#parts.progress.untilCaughtUp(signal, hasChanged);
    } while (hasChanged());
  }

  #run(delayMs: number): void {
    this.#attempt = this.#load(delayMs);
    this.#attempt.catch((error: unknown) => {
      const { state } = this.#parts.reader;
      if (state !== "ready" && state !== "reconnecting") return;
      this.#parts.onFailed(error);
      this.#run(RETRY_MS);
    });
  }

  async #load(delayMs: number): Promise<void> {
    const { reader, progress, clock, onLoaded } = this.#parts;
    await sleep(delayMs, clock, progress.signal);
    let entries: Map<string, T>;
    const hasChanged = (): boolean => entries !== this.entries;
    do {
      // Waits for every partition to reconnect, so that one reload serves them all.
      await reader.getLastMessageIds();
      entries = new Map();
      this.entries = entries;
      await reader.seek(MessageId.earliest);
      progress.reset();
      await progress.untilCaughtUp(undefined, hasChanged);
    } while (hasChanged());
    this.entries = undefined;
    this.#attempt = undefined;
    onLoaded(entries);
  }
}
