// A position counts only in the history that it came from. Another cluster, a restored backup and a broker without its
// data number their entries differently, and the protocol does not say which of them has answered.

import { MessageId } from "@pulsewire/protocol";
import type { Connection } from "../../connection/connection.ts";
import { NotConnectedError, PulsarError } from "../../errors.ts";
import type { AttachAttempt } from "../../session/session-types.ts";
import { hasCode } from "../../util/has-code.ts";
import { compareEntries } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import { SeenHistory } from "./seen-history.ts";
import { EARLIEST, type StartPosition, toStartPosition } from "./start-position.ts";
import { isOrdered } from "./subscribe-command.ts";
import { type Cursor, type StoredEntry, TopicView } from "./topic-view.ts";

/** A broker rolls back by its own clock. Each attempt allows for that clock to be further ahead. */
const CLOCK_LEADS_MS = [0, 60_000, 3_600_000];
/** A topic that keeps failing the check may still deliver messages. */
const MAX_RETRIES = 2;

/** Where a subscription continues in another history. */
export interface Resumption {
  readonly start: StartPosition;
  /** Precedes every message that it will get. */
  readonly after: MessageId;
}

/** Decides, before a non-durable subscription resumes, whether its topic still has the same history. */
export class HistoryCheck {
  seen: SeenHistory = new SeenHistory();
  readonly #partition: PartitionContext<unknown>;
  /** The cluster that {@link seen} describes. */
  #cluster: string | undefined;
  #failures = 0;
  /** Whether the broker refused this attempt's side subscription. */
  #isRefused = false;

  constructor(partition: PartitionContext<unknown>) {
    this.#partition = partition;
  }

  /** Call after a seek. The application's position counts in whichever history the broker has. */
  forget(): void {
    this.seen = new SeenHistory();
  }

  /** Call once the broker has accepted the subscription. @throws NotConnectedError if the check must run again */
  onSubscribed(): void {
    if (this.#isRefused) this.#retry();
    this.#cluster = this.#partition.cluster;
    this.#failures = 0;
  }

  /** Returns where to continue, or undefined if the position still counts. Rejects if the attempt should be retried. */
  async run(
    connection: Connection,
    { signal, timeoutMs }: Pick<AttachAttempt, "signal" | "timeoutMs">,
  ): Promise<Resumption | undefined> {
    this.#isRefused = false;
    const { seen } = this;
    const { landmark, deliveryTime } = seen;
    if (landmark === undefined) return undefined;
    const { cluster, context, options } = this.#partition;
    const view = new TopicView(this.#partition, connection, { signal, timeoutMs });
    const next = seen.withoutIds();
    let isOther = false;
    let resumption: Resumption = { after: MessageId.earliest, start: { kind: "time", publishTime: deliveryTime } };
    try {
      isOther = await this.#isOther(view, landmark);
      if (isOther) resumption = await this.#findStart(view, next);
    } catch (error) {
      signal.throwIfAborted();
      if (!view.hasSubscribed && PulsarError.isPulsarError(error) && error.retryable) throw error;
      // The consumer's own SUBSCRIBE is probably refused too, and that error is the one to report.
      this.#isRefused = !view.hasSubscribed && this.#failures === 0;
      if (this.#isRefused) return undefined;
      if (!connection.isOpen || (view.hasSubscribed && this.#failures < MAX_RETRIES)) this.#retry(error);
      context.logger.warn("failed to check the topic's history", { topic: options.topic, error });
      isOther ||= cluster !== this.#cluster;
    }
    signal.throwIfAborted();
    if (!isOther || seen !== this.seen) return undefined;
    this.seen = next;
    this.#cluster = cluster;
    return resumption;
  }

  #retry(cause?: unknown): never {
    this.#failures += 1;
    throw new NotConnectedError("failed to check the topic's history", { ...this.#partition.errorContext, cause });
  }

  async #isOther(view: TopicView, landmark: MessageId): Promise<boolean> {
    const found = await view.readAt(landmark).catch(async (error: unknown) => {
      if (!hasCode(error, "TOPIC_NOT_FOUND")) throw error;
      // Creates the deleted topic again, if the consumer's own SUBSCRIBE would.
      await view.cursorAt(MessageId.latest);
    });
    if (found === undefined) return true;
    const { first, markDelete } = found;
    const isStored = first !== undefined && compareEntries(first.id, landmark) === 0;
    const isSame = isStored ? this.seen.isLandmark(first.metadata) : undefined;
    if (isSame !== undefined) return !isSame;
    if (this.#partition.cluster !== this.#cluster) return true;
    if (isStored || markDelete === undefined) return false;
    if (first !== undefined && (await this.#holdsCopies(view, first))) return true;
    if (compareEntries(markDelete, landmark) >= 0) return false;
    // Apache Pulsar moves a start beyond the last entry back to it, even if that entry has been deleted. Only a cursor at
    // the earliest position then shows the empty ledger.
    const earliest = landmark.entry < 0 ? (await view.cursorAt(MessageId.earliest)).markDelete : undefined;
    if (earliest !== undefined && compareEntries(earliest, landmark) >= 0) return false;
    // Brokers delete from the start of a topic. So a cursor after the landmark falls short of it only if it never existed.
    const after = await view.cursorAt(idAfter(landmark));
    return compareEntries(after.markDelete ?? landmark, landmark) < 0;
  }

  /**
   * Tells copies with higher ids from a trimmed topic. An old first entry alone may come from a slow clock, and a
   * repeat alone may be a resend, so it takes both. That needs more than 10 s of stored messages before the position,
   * and can fail for late copies if broker timestamps are enabled.
   */
  async #holdsCopies(view: TopicView, { id, metadata }: StoredEntry): Promise<boolean> {
    const { seen } = this;
    if (metadata.publishTime >= seen.resumeTime) return false;
    if (seen.hasPassed(metadata)) return true;
    // The first entry's producer may have stopped before the subscription began. Later entries may be unread, so this
    // samples both the latest time that has been read and an earlier one.
    for (const time of [seen.unreadTime, seen.resumeTime]) {
      const { markDelete } = await this.#rollBack(view, time);
      const recent = markDelete && (await view.readAt(idAfter(markDelete))).first;
      // A compacted topic still has the originals of earlier entries.
      if (recent !== undefined && compareEntries(recent.id, id) > 0 && seen.hasPassed(recent.metadata)) return true;
    }
    return false;
  }

  #rollBack(view: TopicView, time: number): Promise<Cursor> {
    const seconds = Math.max(1, Math.ceil((this.#partition.clock.now() - time) / 1000));
    return view.cursorAt(MessageId.earliest, { startMessageRollbackDurationSec: seconds });
  }

  /** Finds an entry before the resume time, and records it in `next`. */
  async #findStart(view: TopicView, next: SeenHistory): Promise<Resumption> {
    const { seen } = this;
    const { deliveryTime, resumeTime, unreadTime } = seen;
    const { source, options, clock } = this.#partition;
    const times = [...new Set([deliveryTime, resumeTime])].filter((time) => time > 0);
    for (const { time, leadMs } of times.flatMap((time) => CLOCK_LEADS_MS.map((leadMs) => ({ time, leadMs })))) {
      const cursor = await this.#rollBack(view, time - leadMs);
      const { markDelete = MessageId.earliest, last: end } = cursor;
      // Compacted entries may precede the first ledger.
      let after = MessageId.earliest;
      if (markDelete.entry >= 0 && end.entry >= 0) {
        after = new MessageId(markDelete.ledger, markDelete.entry, source.partitionIndex);
        const { first } = await view.readAt(after);
        const metadata = first && compareEntries(first.id, after) === 0 ? first.metadata : undefined;
        if (metadata && metadata.publishTime >= time) continue;
        // A broker's binary search can end at an entry from a slow clock, after unread ones.
        if (metadata && time > resumeTime && seen.mayBeSlow(metadata, clock.now())) continue;
      }
      next.onStart(cursor, unreadTime);
      if (end.entry < 0) break;
      // On a shared subscription, skipped entries would count as unacknowledged.
      if (!isOrdered(options.subscriptionType)) return { after, start: toStartPosition(after, false) };
      // A broker may go by the time at which it stored a copy, so the consumer also compares publish times.
      return { after, start: { kind: "time", publishTime: deliveryTime, after, end } };
    }
    return { after: MessageId.earliest, start: EARLIEST };
  }
}

function idAfter({ ledgerId, entryId }: MessageId): MessageId {
  return MessageId.of({ ledgerId, entryId: entryId + 1n });
}
