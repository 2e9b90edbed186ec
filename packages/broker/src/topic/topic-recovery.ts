import type { Position } from "../position/position.ts";
import type { Entry } from "../storage/entry.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";

/** Yields the stored entries after a position, to bring a snapshot up to date. */
export function* entriesAfter(ledger: ManagedLedger, after: Position): Generator<Entry> {
  let entry = ledger.readFrom(ledger.next(after));
  while (entry !== undefined) {
    yield entry;
    const { ledgerId, entryId } = entry.position;
    entry = ledger.readFrom({ ledgerId, entryId: entryId + 1 });
  }
}
