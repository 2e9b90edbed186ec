import { isDate } from "node:util/types";
import { AckSet, type CommandSeek, MessageId, type MessageIdData } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import type { Connection } from "../../connection/connection.ts";
import { InvalidConfigurationError, PulsarError, TimeoutError } from "../../errors.ts";
import { INT64_MAX } from "../../producer/sequence-ids.ts";
import { hasCode } from "../../util/has-code.ts";
import { util } from "../../util/on-demand.cjs";
import { sleep } from "../../util/sleep.ts";
import type { AckTracker } from "../acknowledgement/ack-tracker.ts";
import type { SeekArgument, SeekTarget } from "../consumer.ts";
import type { PartitionContext } from "../partition-context.ts";
import { syncResult } from "../promises.ts";
import type { ReceiverQueue } from "../receiving/receiver-queue.ts";
import { EARLIEST, type StartPosition, toStartPosition } from "./start-position.ts";

/** Initial delay before retrying a seek interrupted by a topic unload. Doubles on each retry. */
const FIRST_RETRY_MS = 100;
const LONGEST_RETRY_MS = 1000;

interface Attempt {
  readonly connection: Connection;
  readonly position: StartPosition;
  hasMoved: boolean;
  /** Resolves once the request has ended, with any result. */
  readonly ended: Deferred<void>;
}

/**
 * Runs seeks one at a time. The broker disconnects consumers before it responds to SEEK, so CLOSE_CONSUMER is treated
 * as the moment the cursor moves. The consumer resubscribes after the response, and that completes the seek.
 * A reader that resubscribed while the cursor was still moving could stall (apache/pulsar#14559).
 */
export class Seeker<T> {
  readonly #partition: PartitionContext<T>;
  readonly #acks: AckTracker;
  readonly #receiverQueue: ReceiverQueue<T>;
  /** Discards the state of the old position. */
  readonly #moveTo: (position: StartPosition) => void;
  #attempt: Attempt | undefined;
  #last: Promise<void> = Promise.resolve();

  constructor(
    partition: PartitionContext<T>,
    acks: AckTracker,
    receiverQueue: ReceiverQueue<T>,
    moveTo: (position: StartPosition) => void,
  ) {
    this.#partition = partition;
    this.#acks = acks;
    this.#receiverQueue = receiverQueue;
    this.#moveTo = moveTo;
  }

  /** Whether the broker has closed the consumer for a seek in progress. */
  get isSeeking(): boolean {
    return this.#attempt?.hasMoved === true;
  }

  /**
   * Set while a resubscribe must wait. Apache Pulsar accepts a reader before it has moved the cursor. The reader's first
   * read would then wait at the old position, until the next publish.
   */
  get pendingResponse(): Promise<void> | undefined {
    return this.#attempt?.hasMoved === true ? this.#attempt.ended.promise : undefined;
  }

  /** @param signal cancels the seek unless it has been sent */
  async seek(
    asked: SeekArgument,
    signal?: AbortSignal,
    isInclusive: boolean = this.#partition.options.startMessageIdInclusive,
  ): Promise<void> {
    const target = chooseSeekTarget(asked, this.#partition.options.topic);
    if (target === undefined) return;
    const position = toPosition(target, isInclusive);
    const deadline = this.#partition.clock.monotonicNow() + this.#partition.context.operationTimeoutMs;
    const done = this.#last.then(() => this.#run(target, position, deadline, signal));
    this.#last = done.catch(() => {});
    await done;
  }

  /** Returns true if the close is part of a seek. */
  onClosedByBroker(connection: Connection): boolean {
    const attempt = this.#attempt;
    if (attempt?.connection !== connection) return false;
    this.#move(attempt);
    return true;
  }

  async #run(target: SeekTarget, position: StartPosition, deadline: number, cancel?: AbortSignal): Promise<void> {
    const { session, clock, consumerId, signal, errorContext } = this.#partition;
    const { operationTimeoutMs } = this.#partition.context;
    if (clock.monotonicNow() >= deadline) {
      throw new TimeoutError(`timed out after ${operationTimeoutMs} ms waiting for an earlier seek`, errorContext);
    }
    const remaining = (): number => Math.max(1, deadline - clock.monotonicNow());
    let hasMoved = false;
    for (let delayMs = FIRST_RETRY_MS; ; delayMs = Math.min(2 * delayMs, LONGEST_RETRY_MS)) {
      // Once sent, it is completed, so that the consumer knows its position.
      const unsent = delayMs === FIRST_RETRY_MS ? cancel : undefined;
      const { disconnects } = session;
      const connection = await session.whenReady({ timeoutMs: remaining(), signal: unsent });
      unsent?.throwIfAborted();
      const attempt: Attempt = { connection, position, hasMoved: false, ended: new Deferred() };
      this.#attempt = attempt;
      let isClosed = false;
      try {
        const body = { consumerId, ...toSeekBody(this.#entryAfter(position) ?? target) };
        await this.#acks.holdDuring(async () => {
          await connection.request("SEEK", body, { ...errorContext, timeoutMs: remaining(), signal });
          isClosed = attempt.hasMoved;
          this.#move(attempt);
        });
      } catch (error) {
        hasMoved ||= attempt.hasMoved;
        this.#end(attempt);
        // A reader resubscribes at the target id, so a cancelled seek needs no retry.
        if (hasMoved && position.kind === "id" && !this.#partition.isDurable) cancel?.throwIfAborted();
        // The outcome is unknown, but seeking is idempotent.
        if (hasCode(error, "NOT_CONNECTED") && clock.monotonicNow() < deadline) continue;
        if (isBrokerError(error) && clock.monotonicNow() + delayMs < deadline) {
          await sleep(delayMs, clock, signal);
          // Retry if the topic was unloaded. The broker may report that after the error.
          if (session.disconnects > disconnects || session.connection !== connection) continue;
        }
        // The cursor position is unknown, so accept whatever the broker sends. A reader resubscribes at the target.
        if (hasMoved && this.#partition.isDurable) this.#receiverQueue.filterFrom(EARLIEST);
        throw error;
      }
      this.#end(attempt);
      // Without the broker's CLOSE_CONSUMER, "latest" would only be pinned at the next reconnect, which skips messages.
      if (session.connection === connection && !isClosed && position.kind === "latest" && !this.#partition.isDurable) {
        this.#partition.resubscribe("resubscribing after a seek");
      }
      await session.whenReady({ timeoutMs: remaining() });
      return;
    }
  }

  /** An excluded target may be a last chunk, on which Apache Pulsar's Shared dispatcher would stall. */
  #entryAfter(position: StartPosition): MessageId | undefined {
    const isShared = this.#partition.options.subscriptionType === "Shared";
    if (!isShared || position.kind !== "id" || position.isInclusive) return undefined;
    const { ledgerId, entryId, batchIndex, firstChunkMessageId } = position.id;
    if (batchIndex >= 0 || firstChunkMessageId !== undefined || entryId < 0n || entryId === INT64_MAX) return undefined;
    return MessageId.of({ ledgerId, entryId: entryId + 1n });
  }

  #end(attempt: Attempt): void {
    this.#attempt = undefined;
    attempt.ended.resolve();
  }

  #move(attempt: Attempt): void {
    if (attempt.hasMoved) return;
    attempt.hasMoved = true;
    this.#moveTo(attempt.position);
  }
}

/** False for a local timeout or close. */
function isBrokerError(error: unknown): boolean {
  return PulsarError.isPulsarError(error) && error.code !== "TIMEOUT" && error.code !== "ALREADY_CLOSED";
}

/**
 * Resolves and validates the seek target of one topic or partition.
 *
 * @returns undefined if a seek function skips it
 * @throws InvalidConfigurationError for an invalid target, or the function's error
 */
export function chooseSeekTarget(target: SeekArgument, topic: string): SeekTarget | undefined {
  const chosen = typeof target === "function" ? syncResult(target(topic)) : target;
  if (chosen === undefined && typeof target === "function") return undefined;
  if (chosen === "earliest" || chosen === "latest") return MessageId[chosen];
  if (MessageId.isMessageId(chosen)) return chosen;
  const time: unknown = typeof chosen === "object" && !isDate(chosen) ? chosen?.timestamp : chosen;
  const timestamp = isDate(time) ? time.getTime() : time;
  if (typeof timestamp === "number" && Number.isSafeInteger(timestamp) && timestamp >= 0) return { timestamp };
  const expected =
    'a message id, "earliest", "latest", a Date, whole milliseconds since the epoch, or a function that returns one';
  const given = util().inspect(chosen, { depth: 0, maxStringLength: 50 });
  throw new InvalidConfigurationError("seek", [{ option: "target", given, expected }]);
}

function toPosition(target: SeekTarget, isInclusive: boolean): StartPosition {
  return MessageId.isMessageId(target)
    ? toStartPosition(target, isInclusive)
    : { kind: "time", publishTime: target.timestamp };
}

function toSeekBody(target: SeekTarget): Pick<CommandSeek, "messageId" | "messagePublishTime"> {
  return MessageId.isMessageId(target) ? { messageId: toSeekId(target) } : { messagePublishTime: target.timestamp };
}

/** The broker seeks to an entry. Only `ack_set` selects messages within a batch. */
function toSeekId(id: MessageId): MessageIdData {
  const { ledger, entry } = id.firstChunkMessageId ?? id;
  const position = { ledgerId: ledger, entryId: entry };
  if (id.batchIndex < 1 || id.batchIndex >= id.batchSize) return position;
  const wanted = AckSet.ofSize(id.batchSize);
  wanted.ackCumulative(id.batchIndex - 1);
  return { ...position, ackSet: wanted.toWords() };
}
