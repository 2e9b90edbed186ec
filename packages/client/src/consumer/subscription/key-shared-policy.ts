/** An inclusive range of key hashes between 0 and 65 535. */
export interface StickyHashRange {
  readonly start: number;
  readonly end: number;
}

/** How a Key_Shared subscription distributes keys. All its consumers must use the same mode. */
export type KeySharedPolicy =
  | {
      /** The broker assigns hash ranges and rebalances them as consumers join and leave. */
      readonly mode: "AutoSplit";
      /** Relaxes per-key ordering while consumers join and leave. Default false. */
      readonly allowOutOfOrderDelivery?: boolean | undefined;
    }
  | {
      /** Each consumer declares non-overlapping ranges. Messages in an unclaimed range stay in the backlog. */
      readonly mode: "Sticky";
      readonly ranges: readonly StickyHashRange[];
      /** Relaxes per-key ordering while consumers join and leave. Default false. */
      readonly allowOutOfOrderDelivery?: boolean | undefined;
    };

const HIGHEST_HASH = 65_535;

/** Describes a valid policy in error messages. */
export const KEY_SHARED_POLICY_RULE =
  'an object with mode "AutoSplit", or mode "Sticky" and ranges of { start, end } from 0 to 65535 that do not overlap';

export function isKeySharedPolicy(value: unknown): value is KeySharedPolicy {
  if (typeof value !== "object" || value === null) return false;
  const { mode, ranges, allowOutOfOrderDelivery: outOfOrder } = value as Readonly<Record<string, unknown>>;
  if (outOfOrder !== undefined && typeof outOfOrder !== "boolean") return false;
  if (mode === "AutoSplit") return ranges === undefined;
  return mode === "Sticky" && areHashRanges(ranges);
}

/** Whether a value is a non-empty array of ranges that do not overlap. */
export function areHashRanges(ranges: unknown): ranges is readonly StickyHashRange[] {
  if (!Array.isArray(ranges) || ranges.length === 0 || !ranges.every(isRange)) return false;
  const sorted = [...ranges].sort((a, b) => a.start - b.start);
  return sorted.every((range, index) => index === 0 || (sorted[index - 1]?.end ?? -1) < range.start);
}

function isRange(value: unknown): value is StickyHashRange {
  if (typeof value !== "object" || value === null) return false;
  const { start, end } = value as Readonly<Record<string, unknown>>;
  return isHash(start) && isHash(end) && start <= end;
}

function isHash(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= HIGHEST_HASH;
}
