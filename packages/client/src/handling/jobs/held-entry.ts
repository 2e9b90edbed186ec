import type { Int64, MessageId } from "@pulsewire/protocol";
import type { Consumer } from "../../consumer/consumer.ts";
import { compareEntries } from "../../consumer/entry-map.ts";
import type { IncomingPartition } from "../../consumer/receiving/incoming.ts";
import type { ReceivedEntry } from "../../consumer/receiving/received-message.ts";
import { type KeyGroup, parseKeyGroup } from "../../key-groups.ts";
import type { BusyMap } from "../../util/busy-map.ts";
import type { Job } from "./job.ts";

/** A partition from which the scheduler has taken messages. */
export interface HeldPartition {
  /** The consumer that the application sees, which may have other partitions. */
  readonly consumer: Consumer<unknown>;
  readonly topic: string;
  readonly incoming: IncomingPartition<unknown>;
  /** The entries with work left, oldest delivery first. */
  readonly entries: HeldEntry[];
  /** The entry that was taken last, until it is complete. The rest of its batch may still be in the receiver queue. */
  taking?: { readonly entry: HeldEntry; readonly received: ReceivedEntry<unknown> } | undefined;
  /** For each key, the latest unfinished producer's batch, apart from `taking`. Only kept with `ordering: "key"`. */
  batchByKey: BusyMap<unknown, HeldEntry>;
  /** The entry with the highest position so far. Only an entry up to that position can be a redelivery. */
  highest?: HeldEntry;
  /** The entry that was delivered last, even if it is complete. */
  latest?: HeldEntry;
  /** The current epoch. A new one begins each time that the broker takes the partition's messages back. */
  epoch: Epoch;
}

/** The period until the broker next takes a partition's messages back. Its fields count how earlier epochs ended. */
export interface Epoch {
  /** The number of times that the messages may have gone to another instance: every cause except a rewind. */
  readonly losses: number;
  /** The number of seeks and cluster switches. */
  readonly moves: number;
}

/** One delivery of an entry: a message or a producer's batch. A broker may only be able to redeliver it whole. */
export class HeldEntry {
  readonly partition: HeldPartition;
  readonly ledger: Int64;
  readonly entry: Int64;
  readonly batchSize: number;
  readonly bytes: number;
  /** The key group that the broker has routed the entry by. */
  readonly keyGroup: KeyGroup | undefined;
  /**
   * How often the partition's deliveries had gone back to an earlier position when this entry was taken. Two deliveries
   * of the same entry never have the same `pass`.
   */
  readonly pass: number;
  /**
   * Whether the broker's redelivery count equals the number of failed attempts. It does not for a batched, chunked or
   * encrypted message: it also rises when another message of the batch fails, a chunk is missing, or the key reader is
   * down.
   */
  readonly isCountedByBroker: boolean;
  /** The number of jobs whose messages keep the entry's whole payload in memory. */
  sharers = 0;
  /** The number of released jobs that their handler has yet to settle. */
  unsettled = 0;
  /** The entry's jobs that are not yet released. */
  readonly jobs: Job[] = [];
  readonly #epoch: Epoch;
  #mayReturn = false;
  /** Whether one of the entry's messages has had a handler call or a copy, here or in another instance. */
  isStarted = false;
  /** Whether one of the entry's messages is finished, and would repeat if the rest were left to another instance. */
  hasProgress = false;
  /** The messages that have a copy on the retry or dead letter topic. */
  copied: Set<string> | undefined;
  /** The number of earlier batches that share a key with this entry and are not wholly acknowledged. */
  blockers = 0;
  /** The later entries that count this one in their `blockers`. */
  blocked: HeldEntry[] | undefined;
  /** Finished messages whose acknowledgement is withheld until `blockers` is 0. */
  withheld: MessageId[] | undefined;
  /** The keys in a producer's batch. Only kept with `ordering: "key"`. */
  keys: unknown[] | undefined;
  /** Called once the entry is complete or revoked, and has no jobs. */
  onClosed: (() => void) | undefined;

  constructor(partition: HeldPartition, received: ReceivedEntry<unknown>) {
    this.partition = partition;
    const { ledger, entry, batchSize, chunks, metadata, payload } = received;
    const { latest } = partition;
    this.ledger = ledger;
    this.entry = entry;
    this.batchSize = batchSize;
    this.bytes = payload.length;
    this.keyGroup = parseKeyGroup(metadata.orderingKey);
    this.pass = latest === undefined ? 0 : latest.pass + Number(compareEntries(received, latest) <= 0);
    this.isCountedByBroker = batchSize <= 1 && chunks === undefined && !metadata.encryptionKeys?.length;
    this.#epoch = partition.epoch;
  }

  /** Whether the broker may deliver the entry again. The results of its jobs are then kept for that redelivery. */
  get mayReturn(): boolean {
    return this.#mayReturn;
  }

  expectRedelivery(): void {
    this.#mayReturn = true;
  }

  /**
   * Whether a close should finish the entry: it has started, and not all its calls have failed. If they all have,
   * leaving it to the broker repeats nothing.
   */
  get isUnderWay(): boolean {
    const hasOnlyFailed = this.jobs.length > 0 && this.jobs.every(({ retry }) => retry !== undefined);
    return this.isStarted && (this.hasProgress || !hasOnlyFailed);
  }

  /** Whether the broker has taken this delivery back. */
  get isRevoked(): boolean {
    return this.#epoch !== this.partition.epoch;
  }

  /** Whether the entry was revoked in a way that lets another instance get it. */
  get isLost(): boolean {
    return this.#epoch.losses !== this.partition.epoch.losses;
  }

  /** Whether the entry was revoked by a seek or cluster switch, after which its messages count as new. */
  get isMoved(): boolean {
    return this.#epoch.moves !== this.partition.epoch.moves;
  }
}
