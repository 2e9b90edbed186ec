import { isMarker } from "@pulsewire/protocol";
import { comparePositions, type Position } from "../position/position.ts";
import type { Entry } from "../storage/entry.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { TransactionBuffer } from "../transaction/transaction-buffer.ts";
import type { CompactedLedger } from "./compacted-ledger.ts";
import type { LastMessage } from "./topic.ts";

/**
 * Returns the last readable message, skipping markers and aborted messages. Uses the compacted ledger unless the topic
 * has a newer message.
 */
export function findLastMessage(
  ledger: ManagedLedger,
  buffer: TransactionBuffer,
  maxReadPosition: Position,
  compacted: CompactedLedger | undefined,
): LastMessage | undefined {
  const entry = lastEntry(ledger, buffer, maxReadPosition);
  const isCompacted =
    compacted !== undefined && (entry === undefined || comparePositions(entry.position, compacted.horizon) <= 0);
  // If compaction removed everything, there is no last message even though the original entries still exist.
  const last = isCompacted ? compacted.last : entry;
  if (last === undefined) return undefined;
  return { position: last.position, batchIndex: last.isBatch ? last.messageCount - 1 : -1 };
}

function lastEntry(ledger: ManagedLedger, buffer: TransactionBuffer, from: Position): Entry | undefined {
  for (let position = from; position.entryId >= 0;) {
    const entry = ledger.read(position);
    if (entry !== undefined && isVisible(entry, buffer)) return entry;
    const previous = ledger.previous(position);
    // Stop at the start of the topic, where `previous` returns entry -1.
    if (comparePositions(previous, position) >= 0) return undefined;
    position = previous;
  }
  return undefined;
}

function isVisible({ metadata }: Entry, buffer: TransactionBuffer): boolean {
  if (isMarker(metadata)) return false;
  const { txnidMostBits: mostBits, txnidLeastBits: leastBits } = metadata;
  return mostBits === undefined || leastBits === undefined || !buffer.isAborted({ mostBits, leastBits });
}
