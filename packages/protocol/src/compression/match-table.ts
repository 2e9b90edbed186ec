const TABLE_BITS = 14;

/**
 * Hash table of the last position of each four-byte sequence, used to find matches. All calls share it. Each reserves a
 * fresh position range, so stale entries are ignored without clearing. Not reentrant; codecs are synchronous.
 */
export const matchTable: Int32Array = new Int32Array(1 << TABLE_BITS);

/** The next free position. Lower entries belong to earlier calls. */
let used = 1;

/** The table is cleared when positions would exceed this limit. */
const POSITION_LIMIT = 0x7fff0000;

/** Reserves `length` positions and returns the base to add to input offsets. Entries below the base are stale. */
export function reserveMatchPositions(length: number): number {
  if (used + length > POSITION_LIMIT) {
    matchTable.fill(0);
    used = 1;
  }
  const base = used;
  used += length;
  return base;
}

/**
 * Hashes a four-byte sequence. Short inputs use only part of the table, which then stays in the CPU cache.
 *
 * @param shift see {@link matchShift}
 */
export function matchSlot(sequence: number, shift: number): number {
  return Math.imul(sequence, 0x9e3779b1) >>> shift;
}

/** Returns the shift for {@link matchSlot}. Longer inputs get more slots. */
export function matchShift(length: number): number {
  return length < 4096 ? 32 - 11 : 32 - TABLE_BITS;
}
