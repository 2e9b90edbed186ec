import type { Timer } from "@pulsewire/protocol/internal";
import { DEAD_LETTER_PROPERTIES } from "../dead-letter/dead-letter-message.ts";
import { EntryMap } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import { heldBytesOf } from "./queue-memory.ts";
import { ReceivedMessage } from "./received-message.ts";

/** With the default byte limit, this keeps waiting retries well below the broker's limit of unacknowledged messages. */
const MIN_BYTES = 8 * 1024;

interface EarlyRetry<T> {
  readonly message: ReceivedMessage<T>;
  readonly bytes: number;
  /** Orders the retries. Unlike `monotonicDueMs`, it has no rounding error. */
  readonly dueMs: number;
  readonly monotonicDueMs: number;
}

/**
 * Holds the retries that arrive before they are due. A broker sends them early on Exclusive and Failover subscriptions,
 * with delayed delivery turned off, within its tick, and if its clock is ahead of their publisher's.
 */
export class EarlyRetries<T> {
  /** The memory of the waiting retries. */
  bytes = 0;
  readonly #partition: PartitionContext<T>;
  readonly #onDue: (message: ReceivedMessage<T>) => void;
  /** Earliest first. */
  readonly #waiting: EarlyRetry<T>[] = [];
  /** A delayed message is never part of a larger batch, so its entry identifies it. */
  readonly #byEntry: EntryMap<EarlyRetry<T>> = new EntryMap();
  #timer: Timer | undefined;

  constructor(partition: PartitionContext<T>, onDue: (message: ReceivedMessage<T>) => void) {
    this.#partition = partition;
    this.#onDue = onDue;
  }

  get messages(): ReceivedMessage<T>[] {
    return this.#waiting.map(({ message }) => message);
  }

  /** Holds the message and returns true, if it is a retry that is not due. */
  holds(message: ReceivedMessage<T>): boolean {
    const { clock, isPersistent } = this.#partition;
    const entry = ReceivedMessage.entryOf(message);
    const { deliverAtTime, publishTime } = entry.metadata;
    if (deliverAtTime === undefined || entry.batchSize > 1) return false;
    if (!(DEAD_LETTER_PROPERTIES.reconsumeTimes in message.properties)) return false;
    const nowMs = clock.now();
    // If the publisher's clock is ahead of this one, the wait is still no longer than the delay.
    const waitMs = Number(deliverAtTime) - Math.max(nowMs, Number(publishTime));
    if (waitMs <= 0) return false;
    const bytes = Math.max(MIN_BYTES, heldBytesOf(entry, 1));
    const retry = { message, bytes, dueMs: nowMs + waitMs, monotonicDueMs: clock.monotonicNow() + waitMs };
    const index = this.#waiting.findLastIndex(({ dueMs }) => dueMs <= retry.dueMs) + 1;
    this.#waiting.splice(index, 0, retry);
    // Non-persistent messages all have the same id.
    if (isPersistent) this.#byEntry.set(entry.ledger, entry.entry, retry);
    this.bytes += bytes;
    if (index === 0) this.#setTimer();
    return true;
  }

  /** Removes and returns an earlier delivery of the message, if one is waiting. */
  takeEarlier(message: ReceivedMessage<T>): ReceivedMessage<T> | undefined {
    const { ledger, entry } = ReceivedMessage.entryOf(message);
    const retry = this.#byEntry.get(ledger, entry);
    if (retry !== undefined) this.#remove(retry);
    return retry?.message;
  }

  /** Removes and returns all waiting retries. */
  clear(): ReceivedMessage<T>[] {
    const { messages } = this;
    this.#waiting.length = 0;
    this.#byEntry.clear();
    this.bytes = 0;
    this.#setTimer();
    return messages;
  }

  #remove(retry: EarlyRetry<T>): void {
    const { ledger, entry } = ReceivedMessage.entryOf(retry.message);
    const index = this.#waiting.indexOf(retry);
    this.#waiting.splice(index, 1);
    this.#byEntry.delete(ledger, entry);
    this.bytes -= retry.bytes;
    if (index === 0) this.#setTimer();
  }

  #setTimer(): void {
    const { clock } = this.#partition;
    const [next] = this.#waiting;
    clock.clearTimeout(this.#timer);
    this.#timer =
      next &&
      clock.setTimeout(() => this.#releaseDue(), Math.max(0, Math.ceil(next.monotonicDueMs - clock.monotonicNow())));
  }

  #releaseDue(): void {
    const nowMs = this.#partition.clock.monotonicNow();
    for (let [next] = this.#waiting; next !== undefined && next.monotonicDueMs <= nowMs; [next] = this.#waiting) {
      this.#remove(next);
      this.#onDue(next.message);
    }
    // A timer cannot last longer than about 25 days.
    this.#setTimer();
  }
}
