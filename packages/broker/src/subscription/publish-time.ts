import { decodeBrokerEntryMetadata } from "@pulsewire/protocol";
import type { Position } from "../position/position.ts";
import type { Entry } from "../storage/entry.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";

/** Returns the first entry published at or after `timeMs`, if any. */
export function firstPublishedFrom(ledger: ManagedLedger, timeMs: number): Position | undefined {
  return ledger.findFirst((entry) => publishTimeOf(entry) >= timeMs);
}

/** Returns the broker timestamp, falling back to the producer's publish time, or 0 if the entry is unreadable. */
export function publishTimeOf(entry: Entry): number {
  try {
    const { brokerEntryMetadata } = entry;
    if (brokerEntryMetadata !== undefined) {
      const { brokerTimestamp } = decodeBrokerEntryMetadata(brokerEntryMetadata, 0, brokerEntryMetadata.length);
      if (brokerTimestamp !== undefined) return Number(brokerTimestamp);
    }
    return Number(entry.metadata.publishTime);
  } catch {
    return 0;
  }
}
