/** An entry's position in a topic. The broker assigns the ids, so they stay below 2^53. */
export interface Position {
  readonly ledgerId: number;
  readonly entryId: number;
}

export const EARLIEST: Position = { ledgerId: -1, entryId: -1 };
/** Represents the protocol's 2^63-1 : 2^63-1. */
export const LATEST: Position = { ledgerId: Number.MAX_SAFE_INTEGER, entryId: Number.MAX_SAFE_INTEGER };

export function comparePositions(a: Position, b: Position): number {
  return a.ledgerId - b.ledgerId || a.entryId - b.entryId;
}

/** Returns `ledger:entry`, the admin API's format. Also usable as a Map key. */
export function formatPosition({ ledgerId, entryId }: Position): string {
  return `${ledgerId}:${entryId}`;
}
