import { AckType, type CommandAck, type MessageIdData, ServerError } from "@pulsewire/protocol";
import { comparePositions, formatPosition, type Position } from "../position/position.ts";
import { ServerFailure } from "../server-failure.ts";
import type { PendingAcks } from "../transaction/pending-acks.ts";
import type { TxnId } from "../transaction/txn-id.ts";
import type { Consumer } from "./consumer/consumer.ts";
import type { Cursor } from "./cursor/cursor.ts";
import type { SubscriptionCore } from "./dispatch/dispatch-source.ts";
import type { Dispatcher } from "./dispatch/dispatcher.ts";
import { toPosition } from "./protocol-positions.ts";

export interface AcknowledgementTarget {
  readonly core: SubscriptionCore;
  readonly cursor: Cursor;
  readonly dispatcher: Dispatcher | undefined;
  readonly pendingAcks: PendingAcks;
}

/** An ACK is transactional if both id fields are present, even if they are 0. */
export function txnOf({ txnidMostBits, txnidLeastBits }: CommandAck): TxnId | undefined {
  return txnidMostBits === undefined || txnidLeastBits === undefined
    ? undefined
    : { mostBits: txnidMostBits, leastBits: txnidLeastBits };
}

/** Applies a non-transactional ACK. Like Pulsar, silently ignores unknown and stale ids. */
export function applyAck(target: AcknowledgementTarget, consumer: Consumer, ack: CommandAck): void {
  const ids = ack.messageId ?? [];
  if (ack.ackType === AckType.Cumulative) {
    const [id] = ids;
    if (id === undefined || ids.length !== 1 || isIndividualOnly(consumer)) return;
    target.cursor.acknowledgeCumulative(toPosition(id), id.ackSet ?? []);
    return;
  }
  for (const id of ids) applyIndividual(target, consumer, id);
}

function applyIndividual(target: AcknowledgementTarget, consumer: Consumer, id: MessageIdData): void {
  const { ledgerId, entryId, ackSet } = id;
  if (typeof ledgerId !== "number" || typeof entryId !== "number") return;
  const { cursor, dispatcher } = target;
  if (ackSet === undefined || ackSet.length === 0) {
    cursor.acknowledge(ledgerId, entryId);
    dispatcher?.onAcknowledged(consumer, ledgerId, entryId, 0, true);
    consumer.acked.add(1, consumer.lastAckedMs);
    return;
  }
  const { batchIndexAckEnabled, transactionCoordinatorEnabled } = target.core.config;
  if (!batchIndexAckEnabled && transactionCoordinatorEnabled && isIndividualOnly(consumer)) {
    // Pulsar copies the indexes to its pending acknowledgements, which filter deliveries but never move the cursor.
    cursor.withhold(ledgerId, entryId, ackSet);
    if (cursor.isConsumed(ledgerId, entryId)) dispatcher?.onAcknowledged(consumer, ledgerId, entryId, 0, true);
    return;
  }
  const acked = cursor.acknowledgeBatch(ledgerId, entryId, ackSet);
  if (acked === 0) return;
  consumer.acked.add(acked, consumer.lastAckedMs);
  dispatcher?.onAcknowledged(consumer, ledgerId, entryId, acked, cursor.isAcknowledged(ledgerId, entryId));
}

/**
 * Adds an ACK to a transaction. Like Pulsar, ignores a cumulative ACK from a Shared or Key_Shared consumer.
 * @throws ServerFailure TransactionConflict, including if the message is already acknowledged
 */
export function applyTransactionAck(
  target: AcknowledgementTarget,
  consumer: Consumer,
  ack: CommandAck,
  txn: TxnId,
): void {
  const ids = ack.messageId ?? [];
  const { cursor, dispatcher, pendingAcks } = target;
  if (ack.ackType === AckType.Cumulative) {
    const [id] = ids;
    if (id === undefined || ids.length !== 1 || isIndividualOnly(consumer)) return;
    const position = toPosition(id);
    if (comparePositions(position, cursor.markDeletePosition) <= 0) throw alreadyAcknowledged(position);
    pendingAcks.cumulative(txn, position, id.ackSet ?? []);
    return;
  }
  for (const id of ids) {
    const position = toPosition(id);
    const { ledgerId, entryId } = position;
    if (cursor.isAcknowledged(ledgerId, entryId)) throw alreadyAcknowledged(position);
    const words = id.ackSet ?? [];
    const set = cursor.ackSetOf(ledgerId, entryId)?.clone() ?? cursor.newAckSet(ledgerId, entryId);
    const size = id.batchSize ?? set?.size ?? 1;
    const acked = set?.ackWords(words) ?? 1;
    if (acked === 0) throw alreadyAcknowledged(position);
    pendingAcks.individual(txn, position, words, size);
    dispatcher?.onAcknowledged(consumer, ledgerId, entryId, acked, words.length === 0);
  }
}

function isIndividualOnly({ type }: Consumer): boolean {
  return type === "Shared" || type === "Key_Shared";
}

function alreadyAcknowledged(position: Position): ServerFailure {
  const reason = `try to ack message:${formatPosition(position)} already acked before.`;
  return new ServerFailure(ServerError.TransactionConflict, reason);
}
