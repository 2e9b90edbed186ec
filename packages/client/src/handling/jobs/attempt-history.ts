import { type Clock, isNonPersistent, isRetryTopic } from "@pulsewire/protocol/internal";
import { reconsumeTimesOf } from "../../consumer/dead-letter/dead-letter-message.ts";
import { compareEntries } from "../../consumer/entry-map.ts";
import type { ReceivedEntry } from "../../consumer/receiving/received-message.ts";
import type { HandlingPlan } from "../plan/handling-plan.ts";
import type { HeldEntry, HeldPartition } from "./held-entry.ts";
import type { Job } from "./job.ts";

/**
 * The most messages whose progress is remembered. A record is left behind whenever its message is redelivered to
 * another instance.
 */
const MAX_RECORDS = 20_000;

/**
 * How long to expect the redelivery of a batch that the broker has taken back. It comes at once, unless it has gone to
 * another instance. A disconnect after this time may be an administrator's replay, which must also run the messages
 * that have a copy on the retry or dead letter topic.
 */
const RETURN_MS = 2000;

/** The remembered state of a message, which its redelivery continues from. */
interface Progress {
  readonly attempt: number;
  dueAtMs?: number | undefined;
  /** Whether `attempt` replaces the broker's count, which includes failures in an outage. */
  readonly isRefunded?: boolean;
  /**
   * Whether the message must run alone. Without this, a handler's batch that fails its last attempt and is redelivered
   * would never be split.
   */
  readonly skipsBatching?: boolean;
  /**
   * Set if the message is finished: the partition's epoch in which its redelivery needs no call. In a later epoch, an
   * administrator may have asked for the repeat.
   */
  readonly finishedIn?: object;
}

/** Numbers a message's attempts, and carries its progress over to a redelivery. */
export class AttemptHistory {
  readonly #plan: HandlingPlan;
  readonly #clock: Clock;
  readonly #records: Map<string, Progress> = new Map();
  /**
   * The revoked batches whose redelivery is expected, each with the time at which that wait ends. Only lists batches in
   * which a message has a copy on the retry or dead letter topic.
   */
  readonly #returning: WeakMap<HeldPartition, Map<HeldEntry, number>> = new WeakMap();
  #partition: HeldPartition | undefined;
  #isRetryTopic = false;

  constructor(plan: HandlingPlan, clock: Clock) {
    this.#plan = plan;
    this.#clock = clock;
  }

  /** Makes a redelivered batch skip the messages that have a copy, however many epochs have ended in between. */
  onTaken({ entry }: Job): void {
    const returning = this.#returning.get(entry.partition);
    if (returning === undefined) return;
    for (const earlier of returning.keys()) {
      const order = compareEntries(earlier, entry);
      // A broker redelivers in order, so a batch that is overtaken has gone to another instance.
      if (order <= 0) returning.delete(earlier);
      if (order !== 0 || earlier.isMoved) continue;
      entry.copied = new Set([...(entry.copied ?? []), ...(earlier.copied ?? [])]);
      this.#skipCopied(entry);
    }
    if (returning.size === 0) this.#returning.delete(entry.partition);
  }

  onQueued(partition: HeldPartition, received: ReceivedEntry<unknown>): void {
    const returning = this.#returning.get(partition);
    for (const earlier of returning?.keys() ?? []) {
      if (compareEntries(earlier, received) === 0) returning?.set(earlier, Number.POSITIVE_INFINITY);
    }
  }

  /** Extends or ends the waits for the partition's revoked batches. Call before its entries are revoked. */
  onEpochEnded(partition: HeldPartition): void {
    const returning = this.#returning.get(partition);
    const nowMs = this.#clock.monotonicNow();
    // An earlier entry that is still being handled may have kept the batch out of the receiver queue.
    const wasBusy = partition.entries.some(({ isRevoked }) => !isRevoked);
    for (const [earlier, untilMs] of returning ?? []) {
      if (nowMs <= untilMs || wasBusy) returning?.set(earlier, nowMs + RETURN_MS);
      else returning?.delete(earlier);
    }
  }

  /** Sets a new job's attempt number and planned retry. Returns false if an earlier delivery finished the message. */
  resume(job: Job): boolean {
    const known = this.#recordOf(job);
    job.attempt = known?.isRefunded ? known.attempt : Math.max(this.storedAttemptOf(job), known?.attempt ?? 1);
    job.retry = known?.dueAtMs === undefined ? undefined : { dueAtMs: known.dueAtMs, via: "process" };
    job.skipsBatching ||= known?.skipsBatching === true;
    return known?.finishedIn !== job.entry.partition.epoch;
  }

  /** Returns the attempt number that another instance would give this delivery. */
  storedAttemptOf({ received, entry }: Job): number {
    const { options, isManual } = this.#plan;
    if (entry.partition !== this.#partition) this.#isRetryTopic = isRetryTopic(received.topic, options.subscription);
    this.#partition = entry.partition;
    // A message that was forwarded from elsewhere may carry another subscription's count.
    const copies = this.#isRetryTopic ? reconsumeTimesOf(received.properties) : 0;
    return 1 + copies + (entry.isCountedByBroker || isManual ? received.redeliveryCount : 0);
  }

  /** Whether the broker's redelivery count equals the number of this message's failed attempts. */
  isCountedByBroker(job: Job): boolean {
    return job.entry.isCountedByBroker && this.#recordOf(job)?.isRefunded !== true;
  }

  /** Gives attempts back by setting the number of the job's next one, also for later deliveries of its message. */
  refund(job: Job, attempt: number): void {
    const known = this.#recordOf(job);
    const isRefunded = known?.isRefunded || job.isOverdue || this.storedAttemptOf(job) > attempt;
    job.attempt = attempt;
    if (known?.finishedIn === job.entry.partition.epoch) return;
    if (isRefunded || known !== undefined) this.#set(keyOf(job), { attempt, dueAtMs: job.retry?.dueAtMs, isRefunded });
  }

  /** Keeps the attempt number and delay of a message that the broker will redeliver. */
  remember(job: Job, attempt: number = job.attempt): void {
    if (attempt <= 1 && job.retries === 0 && !job.skipsBatching) return;
    const isRefunded = this.#recordOf(job)?.isRefunded === true;
    this.#set(keyOf(job), { attempt, dueAtMs: job.retry?.dueAtMs, isRefunded, skipsBatching: job.skipsBatching });
  }

  /** Records that a message needs no more attempts, if it may be redelivered. Otherwise forgets it. */
  finish(job: Job): void {
    const { mayReturn, isMoved, partition } = job.entry;
    if (mayReturn && !isMoved) this.#set(keyOf(job), { attempt: 1, finishedIn: partition.epoch });
    else if (this.#records.size > 0) this.#records.delete(keyOf(job));
  }

  /** Records that the message has a copy on the retry or dead letter topic, so that a redelivery can skip it. */
  onCopied(job: Job): void {
    job.entry.isStarted = job.entry.hasProgress = true;
    job.entry.copied ??= new Set();
    job.entry.copied.add(keyOf(job));
    this.finish(job);
    if (job.entry.isRevoked) this.#awaitReturn(job.entry);
  }

  /**
   * Marks a revoked entry's copied messages as finished. The broker may redeliver their batch whole, which must not
   * start a second chain of retries.
   */
  onRevoked(entry: HeldEntry): void {
    if (entry.isMoved || entry.copied === undefined) return;
    this.#skipCopied(entry);
    this.#awaitReturn(entry);
  }

  #skipCopied({ copied, partition }: HeldEntry): void {
    for (const key of copied ?? []) this.#set(key, { attempt: 1, finishedIn: partition.epoch });
  }

  #awaitReturn(entry: HeldEntry): void {
    if (entry.batchSize <= 1) return;
    const returning = this.#returning.get(entry.partition) ?? new Map<HeldEntry, number>();
    this.#returning.set(entry.partition, returning.set(entry, this.#clock.monotonicNow() + RETURN_MS));
  }

  clearDelays(): void {
    for (const progress of this.#records.values()) progress.dueAtMs = undefined;
  }

  #recordOf(job: Job): Progress | undefined {
    return this.#records.size === 0 ? undefined : this.#records.get(keyOf(job));
  }

  #set(key: string, progress: Progress): void {
    // Non-persistent messages all have the same id.
    if (isNonPersistent(key)) return;
    this.#records.set(key, progress);
    if (this.#records.size > MAX_RECORDS) this.#records.delete(this.#records.keys().next().value ?? "");
  }
}

/** Returns the key of a message's record. It includes the publish time, because another cluster has the same ids. */
function keyOf({ received: { topic, messageId, publishTime } }: Job): string {
  return `${topic} ${messageId.toString()} ${publishTime}`;
}
