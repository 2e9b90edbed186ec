import { BatchReader } from "@pulsewire/protocol";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import { compareEntries } from "../consumer/entry-map.ts";
import type { Incoming, IncomingPartition } from "../consumer/receiving/incoming.ts";
import { keyOf } from "../consumer/receiving/listener-loop.ts";
import type { Invalidation } from "../consumer/receiving/message-taker.ts";
import type { ReceivedEntry, ReceivedMessage } from "../consumer/receiving/received-message.ts";
import type { Message } from "../message.ts";
import { BusyMap } from "../util/busy-map.ts";
import type { HandlingOptions } from "./handling-options.ts";
import { classOf, HeldEntry, type HeldPartition, Job, remove } from "./job.ts";

/**
 * The jobs of a scheduler, by partition and entry. Also orders their acknowledgements: a broker may redeliver a
 * producer's batch whole, so a key's later entries are only acknowledged once all of that batch is.
 */
export class HeldMessages {
  /** Jobs and withheld acknowledgements. */
  count = 0;
  /** Counts whole entries, because one message keeps its batch in memory. */
  bytes = 0;
  /** By entry source. */
  readonly partitions: Map<object, HeldPartition> = new Map();
  readonly #options: HandlingOptions;
  readonly #send: (job: Job) => Promise<void>;

  /** @param send acknowledges a job's message to the consumer */
  constructor(options: HandlingOptions, send: (job: Job) => Promise<void>) {
    this.#options = options;
    this.#send = send;
  }

  get jobs(): Job[] {
    return [...this.partitions.values()].flatMap(({ entries }) => entries.flatMap(({ jobs }) => jobs));
  }

  laneOf(message: Message<unknown>): unknown {
    if (this.#options.ordering === "topic") return message.topic;
    return this.#options.subscriptionType === "Key_Shared" ? keyOf(message) : undefined;
  }

  /** Returns the entry of a queued message, if an earlier message of its batch was taken. */
  entryOf(message: Message<unknown>): HeldEntry | undefined {
    const received = receivedOf(message);
    const last = this.partitions.get(received.source)?.taking;
    return last?.received === received ? last : undefined;
  }

  add(message: Message<unknown>, incoming: Incoming<unknown>, consumer: Consumer<unknown>): Job {
    const entry = this.entryOf(message) ?? this.#open(message, incoming, consumer);
    const job = new Job(entry, message as ReceivedMessage<unknown>, this.laneOf(message));
    entry.jobs.push(job);
    this.count += 1;
    if (this.#options.ordering === "key") addKey(entry, job.lane);
    return job;
  }

  /** Returns the latest other job with the same message. */
  earlierDeliveryOf({ entry, received }: Job): Job | undefined {
    if (!entry.mayReturn) return undefined;
    const jobs = otherDeliveries(entry).flatMap((other) => other.jobs);
    return jobs.findLast((job) => job.received.messageId.batchIndex === received.messageId.batchIndex);
  }

  /** Returns the receipt, unless the acknowledgement is withheld. */
  acknowledge(job: Job): Promise<void> | undefined {
    const { entry } = job;
    entry.hasProgress = true;
    if (entry.blockers === 0) return this.#send(job);
    if (entry.isRevoked) return undefined;
    entry.withheld ??= [];
    entry.withheld.push(job);
    this.count += 1;
    return undefined;
  }

  release(job: Job): void {
    remove(job.entry.jobs, job);
    this.count -= 1;
    if (isComplete(job.entry)) this.#close(job.entry);
  }

  /** Marks a partition's entries as taken back, drops their withheld acknowledgements, and returns them. */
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
      entry.mayReturn = true;
      entry.blocked = undefined;
      this.count -= entry.withheld?.splice(0).length ?? 0;
      if (isComplete(entry)) this.#close(entry);
    }
    return entries;
  }

  #open(message: Message<unknown>, all: Incoming<unknown>, consumer: Consumer<unknown>): HeldEntry {
    const received = receivedOf(message);
    let partition = this.partitions.get(received.source);
    if (partition === undefined) {
      const incoming = all.partitionOf(message) as IncomingPartition<unknown>;
      const epoch = { losses: 0, moves: 0 };
      partition = {
        consumer,
        incoming,
        entries: [],
        batchByKey: new BusyMap(),
        highest: undefined,
        taking: undefined,
        epoch,
      };
      this.partitions.set(received.source, partition);
    }
    // A redelivery may have dropped the rest of the previous batch from the queue.
    const previous = partition.taking;
    if (previous !== undefined && isComplete(previous)) this.#close(previous);
    // Most batches are complete before the next entry is taken, so their keys are never indexed.
    else if (previous?.isRevoked === false)
      for (const key of previous.keys ?? []) partition.batchByKey.set(key, previous);
    const entry = new HeldEntry(partition, received);
    if (partition.highest === undefined || compareEntries(received, partition.highest) > 0) {
      partition.highest = { ledger: received.ledger, entry: received.entry };
    } else if (!isNonPersistent(message.topic)) {
      for (const other of otherDeliveries(entry)) other.mayReturn = entry.mayReturn = true;
    }
    partition.entries.push(entry);
    partition.taking = entry;
    this.bytes += received.payload.length;
    if (this.#options.ordering === "key" && received.ackSet !== undefined) addAllKeys(entry);
    return entry;
  }

  #close(first: HeldEntry): void {
    const { entries, batchByKey } = first.partition;
    const complete = [first];
    for (const entry of complete) {
      remove(entries, entry);
      if (entry.partition.taking === entry) entry.partition.taking = undefined;
      this.bytes -= entry.received.payload.length;
      for (const key of entry.keys ?? []) if (batchByKey.get(key) === entry) batchByKey.delete(key);
      for (const later of entry.blocked?.splice(0) ?? []) {
        if (--later.blockers > 0) continue;
        this.count -= later.withheld?.length ?? 0;
        for (const job of later.withheld?.splice(0) ?? []) void this.#send(job);
        if (isComplete(later)) complete.push(later);
      }
    }
  }
}

function receivedOf(message: Message<unknown>): ReceivedEntry<unknown> {
  return classOf(message).entryOf(message as ReceivedMessage<unknown>);
}

function isComplete({ jobs, isRevoked, blockers, partition, received }: HeldEntry): boolean {
  if (jobs.length > 0) return false;
  const next = partition.incoming.peek();
  return isRevoked || (blockers === 0 && (next === undefined || receivedOf(next) !== received));
}

function otherDeliveries(entry: HeldEntry): HeldEntry[] {
  return entry.partition.entries.filter(
    (other) => compareEntries(other.received, entry.received) === 0 && other !== entry && !other.isMoved,
  );
}

function addKey(entry: HeldEntry, key: unknown): void {
  if (key === undefined) return;
  const earlier = entry.partition.batchByKey.get(key);
  if (earlier !== undefined && earlier.blocked?.at(-1) !== entry) {
    earlier.blocked ??= [];
    earlier.blocked.push(entry);
    entry.blockers += 1;
  }
  if (entry.received.batchSize <= 1 || entry.keys?.at(-1) === key) return;
  entry.keys ??= [];
  entry.keys.push(key);
}

/** The broker has left out what another consumer acknowledged, but may forget that at the next unload. */
function addAllKeys(entry: HeldEntry): void {
  const reader = new BatchReader(entry.received.payload, entry.received.batchSize);
  for (let single = reader.next(); single !== undefined; single = reader.next()) {
    addKey(
      entry,
      keyOf({ key: single.partitionKey, orderingKey: single.orderingKey && Buffer.from(single.orderingKey) }),
    );
  }
}
