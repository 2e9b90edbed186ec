import { isMarker } from "@pulsewire/protocol";
import type { BrokerCore } from "../../core/broker-core.ts";
import { comparePositions, type Position } from "../../position/position.ts";
import type { Entry, EntryReader } from "../../storage/entry.ts";
import type { ReadableTopic } from "../../topic/topic.ts";
import type { PendingAcks } from "../../transaction/pending-acks.ts";
import type { Cursor } from "../cursor/cursor.ts";

export type SubscriptionCore = Pick<BrokerCore, "config" | "clock" | "logger" | "storage" | "catalog">;

/** The subscription state that a dispatcher uses. */
export interface DispatchHost {
  readonly core: SubscriptionCore;
  readonly topic: ReadableTopic;
  readonly name: string;
  readonly cursor: Cursor;
  readonly pendingAcks: PendingAcks;
  /** Notifies consumers if the topic is terminated and the backlog is empty. */
  checkEndOfTopic(): void;
}

/** Returns false for markers, aborted entries and entries with unreadable metadata, and acknowledges them. */
export function isDeliverable(host: DispatchHost, entry: Entry): boolean {
  let isMessage: boolean;
  try {
    const { metadata } = entry;
    const { txnidMostBits, txnidLeastBits } = metadata;
    isMessage =
      !isMarker(metadata) &&
      (txnidMostBits === undefined ||
        txnidLeastBits === undefined ||
        !host.topic.transactionBuffer.isAborted({ mostBits: txnidMostBits, leastBits: txnidLeastBits }));
  } catch (error) {
    host.core.logger.warn("skipped an entry whose metadata cannot be read", {
      topic: host.topic.name.toString(),
      subscription: host.name,
      ledgerId: entry.position.ledgerId,
      entryId: entry.position.entryId,
      error,
    });
    isMessage = false;
  }
  if (!isMessage) host.cursor.acknowledge(entry.position.ledgerId, entry.position.entryId);
  return isMessage;
}

/** Whether open transactions have acknowledged all of an entry's remaining messages. */
export function isHeldByTransactions({ pendingAcks, cursor }: DispatchHost, position: Position): boolean {
  const pending = pendingAcks.pendingAckSet(position);
  if (pending === undefined || pending.length === 0) return pending !== undefined;
  const left = cursor.ackSetOf(position.ledgerId, position.entryId)?.clone();
  left?.ackWords(pending);
  return left?.isEmpty === true;
}

/** Returns the next deliverable entry up to `maxRead` and advances the read position. */
export function takeNext(host: DispatchHost, reader: EntryReader, maxRead: Position): Entry | undefined {
  const { cursor } = host;
  for (;;) {
    const entry = reader.readFrom(cursor.readPosition);
    if (entry === undefined) return undefined;
    const { ledgerId, entryId } = entry.position;
    if (comparePositions(entry.position, maxRead) > 0) return undefined;
    cursor.advanceReadPosition(ledgerId, entryId + 1);
    if (cursor.isConsumed(ledgerId, entryId)) continue;
    if (isHeldByTransactions(host, entry.position)) continue;
    if (isDeliverable(host, entry)) return entry;
  }
}
