import type { Policies } from "../catalog/policies.ts";
import { comparePositions, type Position } from "../position/position.ts";
import type { LedgerInfo } from "../storage/ledger-chain.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { Subscription } from "../subscription/subscription.ts";

const MINUTE_MS = 60_000;
const MEGABYTE = 1024 * 1024;

/** Returns the slowest durable subscription's position, if any. Readers do not retain messages. */
export function slowestPosition(subscriptions: Iterable<Subscription>): Position | undefined {
  let slowest: Position | undefined;
  for (const { isDurable, markDeletePosition } of subscriptions) {
    if (!isDurable) continue;
    if (slowest === undefined || comparePositions(markDeletePosition, slowest) < 0) slowest = markDeletePosition;
  }
  return slowest;
}

/**
 * Returns a predicate to call on closed ledgers, oldest first. A ledger can be deleted if it is older than the
 * retention time or if at least the retention size would remain. A limit of -1 is unlimited.
 */
export function retentionAllows(
  policies: Policies,
  totalBytes: number,
  nowMs: number,
): (ledger: LedgerInfo) => boolean {
  const { retentionTimeInMinutes, retentionSizeInMB } = policies.retentionPolicies ?? {
    retentionTimeInMinutes: 0,
    retentionSizeInMB: 0,
  };
  let leftBytes = totalBytes;
  return ({ closedAtMs, sizeBytes }) => {
    const isExpired = retentionTimeInMinutes >= 0 && nowMs - (closedAtMs ?? nowMs) > retentionTimeInMinutes * MINUTE_MS;
    const isOverSize = retentionSizeInMB >= 0 && leftBytes - sizeBytes >= retentionSizeInMB * MEGABYTE;
    if (!isExpired && !isOverSize) return false;
    leftBytes -= sizeBytes;
    return true;
  };
}

/** Estimates the bytes after a position, assuming equal-sized entries within a ledger. */
export function bytesAfter(ledger: ManagedLedger, position: Position): number {
  let bytes = 0;
  for (const { ledgerId, entries, sizeBytes } of ledger.ledgers) {
    if (ledgerId > position.ledgerId) bytes += sizeBytes;
    else if (ledgerId === position.ledgerId && entries > 0) {
      bytes += (sizeBytes * Math.max(entries - position.entryId - 1, 0)) / entries;
    }
  }
  return Math.round(bytes);
}
