import type { Timer } from "@pulsewire/protocol/internal";
import { type EntryPosition, type IsKept, MessageMap } from "../entry-map.ts";
import { redeliveryDelayMs } from "../options/redelivery-backoff.ts";
import type { PartitionContext } from "../partition-context.ts";
import { entriesOf, type ReceivedEntry } from "../receiving/received-message.ts";

type TrackedEntry = Pick<ReceivedEntry<unknown>, "ledger" | "entry" | "redeliveryCount" | "chunks">;

interface Deadline {
  readonly atMs: number;
  readonly onTimeout: (() => void) | undefined;
}

/**
 * Tracks the ack timeout, which starts when the application receives a message, not when it is prefetched. A single
 * timer runs while any message is tracked.
 */
export class UnackedMessages {
  readonly #partition: PartitionContext<unknown>;
  readonly #redeliver: (entries: readonly EntryPosition[]) => void;
  /** The deadline of each message. */
  readonly #entries: MessageMap<TrackedEntry, Deadline> = new MessageMap();
  #timer: Timer | undefined;

  constructor(partition: PartitionContext<unknown>, redeliver: (entries: readonly EntryPosition[]) => void) {
    this.#partition = partition;
    this.#redeliver = redeliver;
  }

  /** Counts the tracked entries and their messages. */
  get records(): number {
    let count = 0;
    this.#entries.forEach(({ values }) => {
      count += 1 + values.size;
    });
    return count;
  }

  /** @param batchIndex -1 if the entry is not a batch */
  add({ ledger, entry, redeliveryCount, chunks }: TrackedEntry, batchIndex: number, onTimeout?: () => void): void {
    const { clock } = this.#partition;
    const { ackTimeoutMs, ackTimeoutRedeliveryBackoff: backoff } = this.#partition.options;
    const delayMs = backoff === undefined ? ackTimeoutMs : redeliveryDelayMs(backoff, redeliveryCount);
    const deadline = { atMs: clock.monotonicNow() + delayMs, onTimeout };
    // A copy, because the received entry would keep its payload alive.
    this.#entries.setMessage({ ledger, entry, redeliveryCount, chunks }, batchIndex, deadline);
    this.#arm();
  }

  /** @param batchIndex -1 for the whole entry */
  delete(entry: EntryPosition, batchIndex: number): void {
    this.#entries.deleteMessage(entry, batchIndex);
    if (this.#entries.size === 0) this.clear();
  }

  /** Handles a cumulative acknowledgement. @param batchIndex -1 for the whole entry */
  deleteUpTo(last: EntryPosition, batchIndex: number, isKept: IsKept): void {
    this.#entries.deleteMessagesUpTo(last, batchIndex, isKept);
    if (this.#entries.size === 0) this.clear();
  }

  clear(): void {
    this.#entries.clear();
    this.#partition.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #arm(): void {
    const { clock } = this.#partition;
    const { ackTimeoutTickMs } = this.#partition.options;
    this.#timer ??= clock.setTimeout(() => this.#onTick(), ackTimeoutTickMs);
  }

  #onTick(): void {
    this.#timer = undefined;
    const now = this.#partition.clock.monotonicNow();
    const expired: EntryPosition[] = [];
    this.#entries.deleteWhere(({ entry, values }) => {
      if (!isAnyDue(values, now)) return false;
      for (const { onTimeout } of values.values()) onTimeout?.();
      expired.push(...entriesOf(entry));
      return true;
    });
    if (this.#entries.size > 0) this.#arm();
    if (expired.length > 0) this.#redeliver(expired);
  }
}

function isAnyDue(due: ReadonlyMap<number, Deadline>, now: number): boolean {
  for (const { atMs } of due.values()) if (atMs <= now) return true;
  return false;
}
