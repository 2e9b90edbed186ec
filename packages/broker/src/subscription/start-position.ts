import { comparePositions, EARLIEST, type Position } from "../position/position.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";

/**
 * Returns the mark-delete position that makes `start` the next entry. Clamps to the topic's bounds, except that
 * compacted entries may precede its first entry.
 */
export function markDeleteBefore(
  ledger: ManagedLedger,
  start: Position | "earliest" | "latest",
  readCompacted = false,
): Position {
  if (start === "latest") return ledger.lastConfirmed;
  const first = ledger.firstPosition();
  if (start === "earliest") return readCompacted ? EARLIEST : ledger.previous(first);
  if (comparePositions(start, first) <= 0) {
    return readCompacted ? { ledgerId: start.ledgerId, entryId: start.entryId - 1 } : ledger.previous(first);
  }
  return comparePositions(start, ledger.lastConfirmed) > 0 ? ledger.lastConfirmed : ledger.previous(start);
}
