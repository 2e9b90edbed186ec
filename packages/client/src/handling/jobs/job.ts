import type { AsyncResource } from "node:async_hooks";
import type { Int64, MessageId } from "@pulsewire/protocol";
import type { Timer } from "@pulsewire/protocol/internal";
import type { Consumer } from "../../consumer/consumer.ts";
import { compareEntries } from "../../consumer/entry-map.ts";
import type { IncomingPartition } from "../../consumer/receiving/incoming.ts";
import type { ReceivedEntry, ReceivedMessage } from "../../consumer/receiving/received-message.ts";
import type { Message } from "../../message.ts";
import type { HandlerDiagnostics } from "../../monitoring/channels.ts";
import type { BusyMap } from "../../util/busy-map.ts";
import type { RunningCall } from "../calls/running-call.ts";

/** A partition from which the scheduler has taken messages. */
export interface HeldPartition {
  /** The consumer that the application sees, which may have other partitions. */
  readonly consumer: Consumer<unknown>;
  readonly topic: string;
  readonly incoming: IncomingPartition<unknown>;
  /** The entries with work left, oldest delivery first. */
  readonly entries: HeldEntry[];
  /** The one that was delivered last, whose rest may still be in the receiver queue. */
  taking?: { readonly entry: HeldEntry; readonly received: ReceivedEntry<unknown> } | undefined;
  /** For each key, the latest of the others that is a producer's batch. Only kept with `ordering: "key"`. */
  batchByKey: BusyMap<unknown, HeldEntry>;
  /** The highest position so far. Only an entry up to here can be a redelivery. */
  highest?: HeldEntry;
  /** The last one delivered, even if it is complete. */
  latest?: HeldEntry;
  /** Replaced each time the broker takes the messages back. */
  epoch: Epoch;
}

/** Counts the times that the broker has taken a partition's messages back. */
export interface Epoch {
  /** Those after which another instance may get the messages, which is all but rewinds. */
  readonly losses: number;
  /** Seeks and cluster switches, after which a message counts as new. */
  readonly moves: number;
}

/** One delivery of an entry: a message or a producer's batch. A broker may only be able to redeliver it whole. */
export class HeldEntry {
  readonly partition: HeldPartition;
  readonly ledger: Int64;
  readonly entry: Int64;
  readonly batchSize: number;
  readonly bytes: number;
  /** Rises each time that the partition's deliveries go back. Within one pass, no entry repeats. */
  readonly pass: number;
  /**
   * Whether the broker's redelivery count is a count of attempts. It also rises when a neighbour in a batch fails, a
   * chunk is missing, or the key reader is down.
   */
  readonly isCountedByBroker: boolean;
  /** The jobs whose messages keep the whole payload in memory. */
  sharers = 0;
  /** Released jobs that their handler has yet to settle. */
  unsettled = 0;
  /** Those that were taken and are not yet released. */
  readonly jobs: Job[] = [];
  readonly #epoch: Epoch;
  /** Whether a redelivery may be on its way. */
  mayReturn = false;
  isStarted = false;
  /** Whether another instance began it. Later entries can then wait for it before it has any progress here. */
  isInherited = false;
  /** Whether a message is finished, and would be repeated if the rest were left to another instance. */
  hasProgress = false;
  /** The messages that have a copy on the retry or dead letter topic. */
  copied: string[] | undefined;
  /** Earlier batches that share a key with this entry and are not wholly acknowledged. */
  blockers = 0;
  /** The entries that count this one as a blocker. */
  blocked: HeldEntry[] | undefined;
  /** Finished messages whose acknowledgement waits for the blockers. */
  withheld: MessageId[] | undefined;
  keys: unknown[] | undefined;
  /** Called once it is complete or taken back, and has no jobs. */
  onClosed: (() => void) | undefined;

  constructor(partition: HeldPartition, received: ReceivedEntry<unknown>) {
    this.partition = partition;
    const { ledger, entry, batchSize, chunks, metadata, payload } = received;
    const { latest } = partition;
    this.ledger = ledger;
    this.entry = entry;
    this.batchSize = batchSize;
    this.bytes = payload.length;
    this.pass = latest === undefined ? 0 : latest.pass + Number(compareEntries(received, latest) <= 0);
    this.isCountedByBroker = batchSize <= 1 && chunks === undefined && !metadata.encryptionKeys?.length;
    this.#epoch = partition.epoch;
  }

  /** Whether a close should finish it. If all its calls have failed, leaving it repeats nothing. */
  get isUnderWay(): boolean {
    const hasOnlyFailed = this.jobs.length > 0 && this.jobs.every(({ retry }) => retry !== undefined);
    return this.isStarted && (this.hasProgress || !hasOnlyFailed);
  }

  get isRevoked(): boolean {
    return this.#epoch !== this.partition.epoch;
  }

  get isLost(): boolean {
    return this.#epoch.losses !== this.partition.epoch.losses;
  }

  get isMoved(): boolean {
    return this.#epoch.moves !== this.partition.epoch.moves;
  }
}

/** A planned attempt. */
export interface Retry {
  readonly dueAtMs: number;
  readonly via: "process" | "retryTopic";
}

/** A message from the time it is taken from the consumer until it is released. */
export class Job {
  readonly entry: HeldEntry;
  /** Jobs with the same lane run one at a time, in order. It is a key or a partition. */
  readonly lane: unknown;
  received: ReceivedMessage<unknown>;
  /** The message passed to the handler. An interceptor may have replaced it. */
  message: Message<unknown>;
  /** The async context that interceptors have left for the handler. */
  scope: AsyncResource | undefined;
  state: "waiting" | "running" | "delayed" | "settling" | "released" = "waiting";
  /** The running attempt, or else the next one. 0 until the job first gets its turn. */
  attempt = 0;
  /** Rises whenever another call is planned. Unlike `attempt`, it also counts failures in an outage. */
  retries = 0;
  /** Set from a failure until the next attempt. */
  retry: Retry | undefined;
  timer: Timer | undefined;
  /** Whether it may be the cause of a failure or crash, and must not join a handler's batch. */
  isSuspect = false;
  /** Whether it was taken to be republished for other instances. */
  isSurplus = false;
  /** The failed requests for its schema. */
  schemaFailures = 0;
  /** Whether the message was copied out of its batch for a long wait. */
  isIsolated = false;
  /** Whether the call has outlasted the ack timeout, so another instance may have the message. */
  isOverdue = false;
  /** The first acknowledgement, negative acknowledgement or copy wins. */
  isSettled = false;
  /** A copy that the handler has started, and may not be waiting for. */
  storing: Promise<unknown> | undefined;
  /** Set while the entry counts this job as unsettled. */
  onSettled: (() => void) | undefined;
  /** A later delivery of the same message, which waits for this job's result. */
  redelivery: Job | undefined;

  constructor(entry: HeldEntry, message: ReceivedMessage<unknown>, lane: unknown) {
    this.entry = entry;
    this.received = message;
    this.message = message;
    this.lane = lane;
  }

  /** Undoes what a handler has changed in the value. */
  resetValue(): void {
    classOf(this.received).reset(this.received);
  }
}

export function isWaiting({ state }: Job): boolean {
  return state === "waiting";
}

/** The jobs of one handler call. */
export type Jobs = readonly [Job, ...Job[]];

export interface Call {
  readonly jobs: Jobs;
  readonly running: RunningCall;
  /** False for a handler that is itself waiting for the close. */
  isAwaited: boolean;
  diagnostics: HandlerDiagnostics | undefined;
}

/** NestJS may use a client from another copy of the package, whose messages only its own class can read. */
export function classOf(message: Message<unknown>): typeof ReceivedMessage {
  return message.constructor as typeof ReceivedMessage;
}

export function receivedEntryOf(message: Message<unknown>): ReceivedEntry<unknown> {
  return classOf(message).entryOf(message as ReceivedMessage<unknown>);
}

/** For lists that gain and lose a value per message, where a Set is slow. Returns the value's index, or -1. */
export function remove<T>(list: T[], value: T): number {
  const index = list.indexOf(value);
  if (index === list.length - 1) list.pop();
  else if (index === 0) list.shift();
  else if (index > 0) list.splice(index, 1);
  return index;
}
