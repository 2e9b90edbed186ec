import { MessageId } from "@pulsewire/protocol";
import { type Clock, untilAborted } from "@pulsewire/protocol/internal";
import { ReceivedMessage } from "../../consumer/receiving/received-message.ts";
import { BrokerPersistenceError, type PulsarError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import { sleep } from "../../util/sleep.ts";
import type { Reader } from "../reader.ts";
import type { LoadCheck } from "./load-check.ts";
import type { ReadProgress } from "./read-progress.ts";

const RETRY_MS = 1000;
/** An entry may stay unreadable, and each attempt reads the whole topic. */
const MAX_RETRY_MS = 60_000;
/** A view would reload forever if the broker deleted unread messages during every load. */
const MAX_RELOADS = 10;

interface Parts<T> {
  readonly reader: Reader<unknown>;
  readonly progress: ReadProgress;
  readonly check: LoadCheck | undefined;
  readonly clock: Clock;
  readonly onLoaded: (entries: ReadonlyMap<string, T>) => void;
  readonly onFailed: (error: unknown) => void;
}

/** Reads a topic's new history into a second table, so that the view never shows half of it. */
export class TableReload<T> {
  /** Set during a reload. Messages go here instead of into the view. */
  #entries: Map<string, T> | undefined;
  /** Set during a seek. Partitions move one by one, so old and new messages are mixed. */
  #undecided: (readonly [key: string, value: T | null, message: Message<unknown>])[] | undefined;
  /** Set while the view lacks an entry, which may have changed any key. */
  missing: PulsarError | undefined;
  readonly #parts: Parts<T>;
  /** Set if the current attempt lacks an entry too. */
  #missed: PulsarError | undefined;
  #attempt: Promise<void> | undefined;
  #changes = 0;
  /** The topics or partitions that need the next reload. */
  readonly #causes: Set<string> = new Set();
  /** Set while a failure goes to the call that creates the view. */
  #isOpening = false;

  constructor(parts: Parts<T>) {
    this.#parts = parts;
  }

  /** Applies a message to the second table. Returns false if no reload is in progress. */
  apply(key: string, value: T | null, message: Message<unknown>): boolean {
    this.#parts.check?.onKey(key, value === null);
    if (this.#undecided !== undefined) this.#undecided.push([key, value, message]);
    else if (value === null) this.#entries?.delete(key);
    else this.#entries?.set(key, value);
    return this.#entries !== undefined;
  }

  /** Call whenever a partition finds another history, or has a gap. */
  start(topic: string): void {
    this.#causes.add(topic);
    this.#changes += 1;
    this.#entries = new Map();
    if (this.#attempt === undefined) this.#run(0);
  }

  /** Call when an entry cannot be read. Reloads until all can, because a key or an intact copy may arrive later. */
  onMissed(error: PulsarError): void {
    this.missing = error;
    this.#missed = error;
    this.#changes += 1;
    this.#entries ??= new Map();
    if (this.#attempt === undefined) this.#run(RETRY_MS);
  }

  /**
   * Waits until the view has all existing messages of the current history. Rejects if an attempt to reload fails, or if
   * an entry is missing.
   */
  async untilCaughtUp(signal: AbortSignal | undefined): Promise<void> {
    let changes = 0;
    const hasChanged = (): boolean => changes !== this.#changes;
    do {
      if (this.missing !== undefined) throw this.missing;
      changes = this.#changes;
      const attempt = this.#attempt;
      if (attempt !== undefined) await untilAborted(signal, () => attempt);
      await this.#parts.progress.untilCaughtUp(signal, hasChanged);
    } while (hasChanged());
  }

  /** Waits until the view's own table has been loaded, or a reload has replaced it. */
  async loadFirst(entries: Map<string, T>, signal: AbortSignal): Promise<void> {
    const hasChanged = (): boolean => this.#changes > 0;
    this.#isOpening = true;
    await this.untilCaughtUp(signal);
    if (!hasChanged()) {
      if ((await this.#parts.check?.run(entries, signal, hasChanged)) === false) this.start(this.#parts.reader.topic);
      if (hasChanged()) await this.untilCaughtUp(signal);
    }
    this.#isOpening = false;
  }

  #run(delayMs: number): void {
    this.#attempt = this.#load(delayMs);
    this.#attempt.catch((error: unknown) => {
      const { state } = this.#parts.reader;
      if (state !== "ready" && state !== "reconnecting") return;
      if (!this.#isOpening) this.#parts.onFailed(error);
      const hasReadAll = error === this.#missed || error instanceof BrokerPersistenceError;
      this.#run(hasReadAll ? Math.min(2 * delayMs + RETRY_MS, MAX_RETRY_MS) : RETRY_MS);
    });
  }

  async #load(delayMs: number): Promise<void> {
    const { reader, progress, check, clock, onLoaded } = this.#parts;
    await sleep(delayMs, clock, progress.signal);
    let entries: Map<string, T>;
    const hasChanged = (): boolean => entries !== this.#entries;
    const reloads = new Map<string, number>();
    do {
      // Waits for every partition to reconnect, so that one reload serves them all.
      await reader.getLastMessageIds();
      this.#countReload(reloads);
      entries = new Map();
      this.#entries = entries;
      this.#missed = undefined;
      check?.onReload();
      await this.#rewind();
      progress.reset();
      await progress.untilCaughtUp(undefined, hasChanged);
      const isObsolete = (): boolean => hasChanged() || this.#missed !== undefined;
      if ((await check?.run(entries, progress.signal, isObsolete)) === false) this.start(reader.topic);
    } while (hasChanged());
    if (this.#missed !== undefined) throw this.#missed;
    this.missing = undefined;
    this.#entries = undefined;
    this.#attempt = undefined;
    onLoaded(entries);
  }

  /** Counts by cause, because each idle partition may need one reload when it gets a message. */
  #countReload(reloads: Map<string, number>): void {
    for (const topic of this.#causes) {
      const count = reloads.get(topic) ?? 0;
      if (count === MAX_RELOADS) throw neverComplete(topic);
      reloads.set(topic, count + 1);
    }
    this.#causes.clear();
  }

  /** Drops the messages from before the seek, because a compaction may have removed their tombstones. */
  async #rewind(): Promise<void> {
    this.#undecided = [];
    const changes = this.#undecided;
    try {
      await this.#parts.reader.seek(MessageId.earliest);
    } finally {
      this.#undecided = undefined;
    }
    for (const [key, value, message] of changes) {
      const entry = ReceivedMessage.entryOf(message);
      if (entry?.positionEpoch === entry?.source.positionEpoch) this.apply(key, value, message);
    }
  }
}

function neverComplete(topic: string): BrokerPersistenceError {
  return new BrokerPersistenceError(
    `the broker deleted or skipped messages during ${MAX_RELOADS} reloads of the table view in a row. Give the topic a ` +
      "retention that covers a load, and check that it is not unloaded that often",
    { topic },
  );
}
