// A compaction that overtakes a compacted read also removes the tombstones that the reader has yet to get, and nothing
// shows that. So a table view reads compacted only what the topic had when its load began, and then the original entries.
// `LoadCheck` checks the compacted part.

import { MessageId, type MessageIdData } from "@pulsewire/protocol";
import type { Connection } from "../../connection/connection.ts";
import { NotConnectedError, PulsarError } from "../../errors.ts";
import { failureReasonOf } from "../../faults/failure-reason.ts";
import type { AttachAttempt } from "../../session/session-types.ts";
import { compareEntries } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import { GapProbes } from "./gap-probes.ts";
import { isRefusedByPolicy } from "./side-subscription.ts";
import { TopicView } from "./topic-view.ts";

/** Switches one partition from a compacted read to the original entries, and back for a reload. */
export class CompactedLoad {
  readonly #partition: PartitionContext<unknown>;
  readonly #resubscribe: (after?: MessageId) => void;
  /** The last entry when the load began. Without it, the read stays compacted. */
  #end: MessageId | undefined;
  #seeks = 0;

  /** @param resubscribe continues after the given entry, or else at the current position */
  constructor(partition: PartitionContext<unknown>, resubscribe: (after?: MessageId) => void) {
    this.#partition = partition;
    this.#resubscribe = resubscribe;
  }

  /** Whether the subscription reads the original entries. */
  get isFollowing(): boolean {
    return !this.#partition.options.readCompacted;
  }

  /** Call after SUBSCRIBE and before the first FLOW. @throws PulsarError if the partition must subscribe again */
  async onSubscribed(connection: Connection, request: Pick<AttachAttempt, "signal" | "timeoutMs">): Promise<void> {
    if (this.isFollowing || this.#end !== undefined) return;
    // The last message id can be earlier. Originals after it would bring back deleted keys until their tombstones.
    const cursor = await new TopicView(this.#partition, connection, request).liveCursor().catch((cause: unknown) => {
      if (isRefusedByPolicy(cause)) return undefined;
      if (PulsarError.isPulsarError(cause) && cause.retryable) throw cause;
      // An unload can cause errors that would otherwise end the view.
      const message = `failed to find the end of the table view's load: ${failureReasonOf(cause)}`;
      throw new NotConnectedError(message, { ...this.#partition.errorContext, cause });
    });
    if (cursor?.markDelete !== undefined && cursor.markDelete.ledger >= 0) this.#end = cursor.markDelete;
  }

  /** Call when a seek or a change of history has moved the subscription. */
  onMoved(): void {
    this.#end = undefined;
  }

  /** Call before decoding an entry. Returns a promise if the entry must wait, because it will be read again. */
  beforeEntry({ ledgerId: ledger, entryId: entry }: MessageIdData): Promise<void> | undefined {
    const end = this.#end;
    if (end === undefined || this.#seeks > 0 || this.isFollowing) return undefined;
    if (compareEntries({ ledger, entry }, end) <= 0) return undefined;
    // Deferred until the receiver queue has parked the entry, which the resubscribe then drops.
    return Promise.resolve().then(() => {
      if (end !== this.#end || this.#seeks > 0 || this.#partition.session.state !== "ready") return;
      this.#switchTo(false, end);
    });
  }

  /** Returns an end to wait for. The last message id of a compacted read omits the tombstones that were removed. */
  async withTombstones(last: MessageId): Promise<MessageId> {
    if (this.#end === undefined || compareEntries(last, this.#end) <= 0) return last;
    const { source, signal } = this.#partition;
    const cursor = await new GapProbes(this.#partition).newCursor("latest", signal).catch(() => undefined);
    if (cursor === undefined || compareEntries(cursor.markDelete, last) < 0) return last;
    // The last entry may be a batch of any size, so the wait is for the next one, or until the broker has no more.
    const { ledger, entry } = cursor.markDelete;
    return new MessageId(ledger, Number(entry) + 1, source.partitionIndex, -1, 0, undefined, source.topic);
  }

  /** Runs a seek as a compacted read. Any other cursor cannot move to before the first stored original. */
  async seek(run: () => Promise<void>): Promise<void> {
    const { session, context } = this.#partition;
    this.#seeks += 1;
    try {
      await session.whenReady({ timeoutMs: context.operationTimeoutMs });
      if (this.isFollowing) this.#switchTo(true);
      await run();
    } finally {
      this.#seeks -= 1;
    }
  }

  #switchTo(readCompacted: boolean, after?: MessageId): void {
    this.#partition.options = { ...this.#partition.options, readCompacted };
    this.#resubscribe(after);
  }
}
