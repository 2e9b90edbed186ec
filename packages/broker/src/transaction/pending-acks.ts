import { ServerError } from "@pulsewire/protocol";
import { comparePositions, formatPosition, type Position } from "../position/position.ts";
import { ServerFailure } from "../server-failure.ts";
import { type AckWords, ackWordsOverlap, andAckWords, firstUnacknowledged, toAckWords } from "./ack-words.ts";
import { formatTxnId, type TxnId } from "./txn-id.ts";

export interface PendingAckSet {
  readonly individual: readonly { readonly position: Position; readonly ackSet: readonly (number | bigint)[] }[];
  readonly cumulative: { readonly position: Position; readonly ackSet: readonly (number | bigint)[] } | undefined;
}

/** Per subscription, across all open transactions. */
const MAX_PENDING_ENTRIES = 1_000_000;

/** Identifies the subscription in error messages. */
export interface PendingAcksOwner {
  readonly topic: string;
  readonly subscription: string;
}

/** The indexes of an entry that each transaction leaves unacknowledged. */
interface PendingEntry {
  readonly position: Position;
  batchSize: number;
  /** The intersection of `byTxn`. */
  left: AckWords;
  readonly byTxn: Map<string, AckWords>;
}

interface PendingCumulative {
  readonly txnKey: string;
  readonly position: Position;
  readonly left: AckWords;
}

/**
 * A subscription's uncommitted acknowledgements. Performs no I/O: the subscription applies the outcome.
 *
 * As in Pulsar, acknowledging a pending message is a conflict even within the same transaction, and individual and
 * cumulative acknowledgements are not checked against each other. The caller must first check whether the message is
 * already acknowledged.
 */
export class PendingAcks {
  readonly #label: string;
  readonly #entries = new Map<string, PendingEntry>();
  readonly #positionsByTxn = new Map<string, Set<string>>();
  #cumulative: PendingCumulative | undefined;

  constructor(owner?: PendingAcksOwner) {
    this.#label = owner === undefined ? "" : `[${owner.topic}][${owner.subscription}] `;
  }

  /**
   * Adds an individual acknowledgement to a transaction.
   * @param ackSet the batch indexes that remain unacknowledged, or empty to acknowledge the whole entry
   * @throws ServerFailure TransactionConflict if the acknowledgement is already pending
   */
  individual(txn: TxnId, position: Position, ackSet: readonly (number | bigint)[], batchSize: number): void {
    const key = formatPosition(position);
    const left = toAckWords(ackSet, batchSize);
    const entry = this.#entries.get(key) ?? this.#newEntry(txn, position);
    if (ackSet.length === 0 ? entry.byTxn.size > 0 : conflicts(entry, left, batchSize)) {
      const what = ackSet.length === 0 ? "message" : "batch message";
      throw this.#conflict(txn, `try to ack ${what}:${key} in pending ack status.`);
    }
    const txnKey = formatTxnId(txn);
    entry.batchSize = Math.max(entry.batchSize, batchSize);
    const mine = entry.byTxn.get(txnKey);
    entry.byTxn.set(txnKey, mine === undefined ? left : andAckWords(mine, left));
    entry.left = leftOf(entry);
    this.#entries.set(key, entry);
    const positions = this.#positionsByTxn.get(txnKey);
    if (positions === undefined) this.#positionsByTxn.set(txnKey, new Set([key]));
    else positions.add(key);
  }

  /** @throws ServerFailure TransactionConflict */
  cumulative(txn: TxnId, position: Position, ackSet: readonly (number | bigint)[]): void {
    const txnKey = formatTxnId(txn);
    const next: PendingCumulative = { txnKey, position, left: toAckWords(ackSet, 0) };
    const current = this.#cumulative;
    if (current !== undefined && (current.txnKey !== txnKey || !isBeyond(next, current))) {
      throw this.#conflict(
        txn,
        `try to cumulative batch ack position: ${formatPosition(position)} within range of current currentPosition: ${formatPosition(current.position)}`,
      );
    }
    this.#cumulative = next;
  }

  /** Whether open transactions have acknowledged the whole entry, which prevents its redelivery. */
  isPending(position: Position): boolean {
    return this.pendingAckSet(position)?.length === 0;
  }

  /**
   * Returns the batch indexes that open transactions leave unacknowledged, to be ANDed with the cursor's before
   * delivery. Empty if the whole entry is pending, and undefined if none of it is.
   */
  pendingAckSet(position: Position): readonly bigint[] | undefined {
    if (this.#entries.size === 0) return undefined;
    const entry = this.#entries.get(formatPosition(position));
    return entry?.left;
  }

  /** Removes and returns a transaction's acknowledgements, to apply on commit or redeliver on abort. */
  end(txn: TxnId): PendingAckSet | undefined {
    const txnKey = formatTxnId(txn);
    const individual: PendingAckSet["individual"][number][] = [];
    for (const key of this.#positionsByTxn.get(txnKey) ?? []) {
      const entry = this.#entries.get(key);
      const left = entry?.byTxn.get(txnKey);
      if (entry === undefined || left === undefined) continue;
      individual.push({ position: entry.position, ackSet: left });
      entry.byTxn.delete(txnKey);
      if (entry.byTxn.size === 0) this.#entries.delete(key);
      else entry.left = leftOf(entry);
    }
    this.#positionsByTxn.delete(txnKey);
    const cumulative = this.#cumulative?.txnKey === txnKey ? this.#cumulative : undefined;
    if (cumulative !== undefined) this.#cumulative = undefined;
    if (individual.length === 0 && cumulative === undefined) return undefined;
    individual.sort((a, b) => comparePositions(a.position, b.position));
    return {
      individual,
      cumulative: cumulative === undefined ? undefined : { position: cumulative.position, ackSet: cumulative.left },
    };
  }

  #newEntry(txn: TxnId, position: Position): PendingEntry {
    if (this.#entries.size >= MAX_PENDING_ENTRIES) {
      throw new ServerFailure(
        ServerError.TooManyRequests,
        `${this.#label}Transaction:${formatTxnId(txn)} cannot ack ${formatPosition(position)}: ${MAX_PENDING_ENTRIES} entries are in pending ack status`,
      );
    }
    return { position, batchSize: 0, left: [], byTxn: new Map() };
  }

  #conflict(txn: TxnId, what: string): ServerFailure {
    return new ServerFailure(ServerError.TransactionConflict, `${this.#label}Transaction:${formatTxnId(txn)} ${what}`);
  }
}

function conflicts(entry: PendingEntry, left: AckWords, batchSize: number): boolean {
  if (entry.byTxn.size === 0) return false;
  if (entry.left.length === 0) return true;
  return ackWordsOverlap(entry.left, left, Math.max(entry.batchSize, batchSize));
}

function leftOf({ byTxn }: PendingEntry): AckWords {
  return [...byTxn.values()].reduce(andAckWords);
}

/** Whether `next` acknowledges more than `current`. Within an entry, compares the first unacknowledged index. */
function isBeyond(next: PendingCumulative, current: PendingCumulative): boolean {
  const order = comparePositions(next.position, current.position);
  if (order !== 0) return order > 0;
  if (current.left.length === 0) return false;
  return next.left.length === 0 || firstUnacknowledged(next.left) > firstUnacknowledged(current.left);
}
