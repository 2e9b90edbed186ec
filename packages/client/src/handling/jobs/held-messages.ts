import { BatchReader, type MessageId } from "@pulsewire/protocol";
import { type Clock, isNonPersistent, type Timer } from "@pulsewire/protocol/internal";
import type { Consumer } from "../../consumer/consumer.ts";
import { compareEntries } from "../../consumer/entry-map.ts";
import type { Incoming, IncomingPartition } from "../../consumer/receiving/incoming.ts";
import { keyOf } from "../../consumer/receiving/listener-loop.ts";
import type { Invalidation } from "../../consumer/receiving/message-taker.ts";
import type { ReceivedEntry, ReceivedMessage } from "../../consumer/receiving/received-message.ts";
import type { Message } from "../../message.ts";
import { BusyMap } from "../../util/busy-map.ts";
import type { HandlingOptions } from "../plan/handling-options.ts";
import { HeldEntry, type HeldPartition } from "./held-entry.ts";
import { classOf, Job, receivedEntryOf, remove } from "./job.ts";

/**
 * The longest wait for a handler to settle its message after it has returned. It may settle through the consumer or
 * never, and that must not hold up other acknowledgements forever.
 */
const MAX_UNSETTLED_MS = 60_000;

/** Acknowledges a message to the consumer. */
type Send = (partition: HeldPartition, message: Message<unknown> | MessageId) => Promise<void>;

/**
 * Tracks the jobs that a scheduler holds (has taken and not yet released), by partition and entry.
 *
 * With `ordering: "key"`, it also orders their acknowledgements. A broker may redeliver a producer's batch whole, so
 * the acknowledgements of a key's later entries are withheld until all of that batch is acknowledged.
 */
export class HeldMessages {
  count = 0;
  /** The payload bytes that the jobs keep in memory. */
  bytes = 0;
  withheldAcks = 0;
  /** The partitions, by the `source` of their entries. */
  readonly partitions: Map<object, HeldPartition> = new Map();
  readonly #options: HandlingOptions;
  readonly #clock: Clock;
  readonly #send: Send;
  /** The jobs whose messages were copied out of their batch for a long wait. */
  readonly #isolated: Set<Job> = new Set();
  /** The released jobs that their handler has yet to settle, each with the timer that ends the wait. */
  readonly #unsettled: Map<Job, Timer> = new Map();
  /** The cached entries for which {@link isAwaited} is true. A close asks that for every job. */
  #awaited: Set<HeldEntry> | undefined;

  constructor(options: HandlingOptions, clock: Clock, send: Send) {
    this.#clock = clock;
    this.#options = options;
    this.#send = send;
  }

  get entries(): HeldEntry[] {
    return [...this.partitions.values()].flatMap(({ entries }) => entries);
  }

  get jobs(): Job[] {
    return this.entries.flatMap(({ jobs }) => jobs);
  }

  laneOf(message: Message<unknown>): unknown {
    if (this.#options.ordering === "topic") return message.topic;
    if (this.#options.subscriptionType !== "Key_Shared") return undefined;
    return keyOf(classOf(message).keysOf(message as ReceivedMessage<unknown>));
  }

  /** Returns the entry of a queued message, if an earlier message of its batch was taken. */
  entryOf(message: Message<unknown>): HeldEntry | undefined {
    const received = receivedEntryOf(message);
    const last = this.partitions.get(received.source)?.taking;
    return last?.received === received ? last.entry : undefined;
  }

  add(message: Message<unknown>, incoming: Incoming<unknown>, consumer: Consumer<unknown>): Job {
    const entry = this.entryOf(message) ?? this.#open(message, incoming, consumer);
    const job = new Job(entry, message as ReceivedMessage<unknown>, this.laneOf(message));
    entry.jobs.push(job);
    this.count += 1;
    if (entry.sharers++ === 0) this.bytes += entry.bytes;
    if (this.#options.ordering === "key") addKey(entry, job.lane);
    this.#awaited = undefined;
    return job;
  }

  /** Returns the job of the message's previous delivery, if that job is still held. */
  earlierDeliveryOf({ entry, received }: Job): Job | undefined {
    if (!entry.mayReturn) return undefined;
    const jobs = otherDeliveries(entry).flatMap((other) => other.jobs);
    return jobs.findLast((job) => job.received.messageId.batchIndex === received.messageId.batchIndex);
  }

  /**
   * Sends the job's acknowledgement and returns its receipt. Withholds it instead while an earlier batch that shares a
   * key with its entry is unfinished.
   */
  acknowledge(job: Job): Promise<void> | undefined {
    const { entry } = job;
    entry.hasProgress = true;
    if (entry.blockers === 0) return this.#send(entry.partition, job.received);
    if (entry.isRevoked) return undefined;
    entry.withheld ??= [];
    entry.withheld.push(job.received.messageId);
    this.withheldAcks += 1;
    this.#awaited = undefined;
    return undefined;
  }

  /** Whether a withheld acknowledgement waits for the entry, directly or through later batches. */
  isAwaited(entry: HeldEntry): boolean {
    if (this.withheldAcks === 0 || entry.blocked === undefined) return false;
    this.#awaited ??= findAwaited(this.entries);
    return this.#awaited.has(entry);
  }

  /**
   * Gives a message that may wait long its own copy of its bytes, so that it does not keep its whole batch in memory.
   * Otherwise a few failures in large batches would use up the byte limit.
   */
  isolate(job: Job): void {
    const { received, entry } = job;
    // An encrypted message stays in its batch, because encrypting its dead letter needs the original metadata.
    if (this.#isolated.has(job) || entry.batchSize <= 1 || received.encryptionContext !== undefined) return;
    this.#subtractBytes(job);
    classOf(received).isolate(received);
    this.#isolated.add(job);
    this.bytes += receivedEntryOf(received).payload.length;
  }

  #subtractBytes(job: Job): void {
    const { received, entry } = job;
    if (this.#isolated.size > 0 && this.#isolated.delete(job)) this.bytes -= receivedEntryOf(received).payload.length;
    else if (--entry.sharers === 0) this.bytes -= entry.bytes;
  }

  /**
   * Waits for a handler that has returned to settle the job's message. Until then, the job's batch keeps withholding
   * the acknowledgements of its keys' later entries.
   */
  awaitSettlement(job: Job): void {
    if (job.entry.keys === undefined) return;
    job.entry.unsettled += 1;
    const timer = this.#clock.setTimeout(() => this.onSettled(job), MAX_UNSETTLED_MS);
    this.#unsettled.set(job, timer);
  }

  /** Ends the wait of {@link awaitSettlement}, if the job has one. */
  onSettled(job: Job): void {
    const { entry } = job;
    if (entry.unsettled === 0 || !this.#unsettled.has(job)) return;
    this.#clock.clearTimeout(this.#unsettled.get(job));
    this.#unsettled.delete(job);
    entry.unsettled -= 1;
    if (isComplete(entry)) this.#close(entry);
  }

  release(job: Job): void {
    this.#subtractBytes(job);
    remove(job.entry.jobs, job);
    this.count -= 1;
    if (isComplete(job.entry)) this.#close(job.entry);
  }

  /** Marks a partition's entries as taken back by the broker and returns them. Drops their withheld acks. */
  revoke(source: object, cause: Invalidation): HeldEntry[] {
    const partition = this.partitions.get(source);
    if (partition === undefined) return [];
    if (cause === "close") this.partitions.delete(source);
    const { losses, moves } = partition.epoch;
    const isMove = cause === "seek" || cause === "clusterSwitch";
    partition.epoch = { losses: losses + Number(cause !== "rewind"), moves: moves + Number(isMove) };
    partition.batchByKey = new BusyMap();
    const entries = [...partition.entries];
    for (const entry of entries) {
      entry.expectRedelivery();
      entry.blocked = undefined;
      this.withheldAcks -= entry.withheld?.splice(0).length ?? 0;
      if (isComplete(entry)) this.#close(entry);
    }
    return entries;
  }

  #open(message: Message<unknown>, all: Incoming<unknown>, consumer: Consumer<unknown>): HeldEntry {
    const received = receivedEntryOf(message);
    let partition = this.partitions.get(received.source);
    if (partition === undefined) {
      const incoming = all.partitionOf(message) as IncomingPartition<unknown>;
      const epoch = { losses: 0, moves: 0 };
      partition = { topic: message.topic, consumer, incoming, entries: [], batchByKey: new BusyMap(), epoch };
      this.partitions.set(received.source, partition);
    }
    // A redelivery may have dropped the rest of the previous batch from the queue.
    const previous = partition.taking?.entry;
    if (previous !== undefined && isComplete(previous)) this.#close(previous);
    // Most batches are complete before the next entry is taken, so their keys are never indexed.
    else if (previous?.isRevoked === false)
      for (const key of previous.keys ?? []) partition.batchByKey.set(key, previous);
    const entry = new HeldEntry(partition, received);
    if (partition.highest === undefined || compareEntries(received, partition.highest) > 0) {
      partition.highest = entry;
    } else if (!isNonPersistent(message.topic)) {
      for (const other of otherDeliveries(entry)) {
        other.expectRedelivery();
        entry.expectRedelivery();
      }
    }
    partition.entries.push(entry);
    partition.taking = { entry, received };
    partition.latest = entry;
    if (this.#options.ordering === "key" && received.ackSet !== undefined) {
      addAllKeys(entry, received);
      entry.isStarted = true;
    }
    return entry;
  }

  #close(first: HeldEntry): void {
    const { entries, batchByKey } = first.partition;
    const complete = [first];
    for (const entry of complete) {
      if (remove(entries, entry) >= 0) entry.onClosed?.();
      if (entry.partition.taking?.entry === entry) entry.partition.taking = undefined;
      for (const key of entry.keys ?? []) if (batchByKey.get(key) === entry) batchByKey.delete(key);
      for (const later of entry.blocked?.splice(0) ?? []) {
        if (--later.blockers > 0) continue;
        this.withheldAcks -= later.withheld?.length ?? 0;
        for (const id of later.withheld?.splice(0) ?? []) void this.#send(later.partition, id);
        if (isComplete(later)) complete.push(later);
      }
    }
  }
}

function isComplete(entry: HeldEntry): boolean {
  if (entry.jobs.length > 0) return false;
  const { incoming, taking } = entry.partition;
  const next = entry.batchSize > 1 && taking?.entry === entry ? incoming.peek() : undefined;
  return (
    entry.isRevoked ||
    (entry.blockers + entry.unsettled === 0 && (next === undefined || receivedEntryOf(next) !== taking?.received))
  );
}

function findAwaited(entries: readonly HeldEntry[]): Set<HeldEntry> {
  const awaited: Set<HeldEntry> = new Set();
  for (const entry of entries.toReversed()) {
    if (entry.blocked?.some((later) => later.withheld?.length || awaited.has(later))) awaited.add(entry);
  }
  return awaited;
}

function otherDeliveries(entry: HeldEntry): HeldEntry[] {
  const others: HeldEntry[] = [];
  for (const other of entry.partition.entries) {
    if (other.pass >= entry.pass) break;
    if (compareEntries(other, entry) === 0 && !other.isMoved) others.push(other);
  }
  return others;
}

function addKey(entry: HeldEntry, key: unknown): void {
  if (key === undefined) return;
  const earlier = entry.partition.batchByKey.get(key);
  if (earlier !== undefined && earlier.blocked?.at(-1) !== entry) {
    earlier.blocked ??= [];
    earlier.blocked.push(entry);
    entry.blockers += 1;
  }
  if (entry.batchSize <= 1 || entry.keys?.at(-1) === key) return;
  entry.keys ??= [];
  entry.keys.push(key);
}

/**
 * Adds every key of a partly acknowledged batch. That includes the messages which another consumer acknowledged,
 * because the broker may redeliver them after an unload.
 */
function addAllKeys(entry: HeldEntry, { payload, batchSize }: ReceivedEntry<unknown>): void {
  const reader = new BatchReader(payload, batchSize);
  for (let single = reader.next(); single !== undefined; single = reader.next()) {
    addKey(
      entry,
      keyOf({ key: single.partitionKey, orderingKey: single.orderingKey && Buffer.from(single.orderingKey) }),
    );
  }
}
