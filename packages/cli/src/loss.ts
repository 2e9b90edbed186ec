// Adds up and describes amounts of messages, which may be bounds or unknown.
import { counted } from "./terminal/text.ts";

/**
 * An amount to discard. Brokers count entries, and an entry is a message, a batch or a chunk.
 * - `subscriptions delete`, `clear`, `seek` and `skip` count the discarded part of the backlog, and compacted entries
 *   that a consumer may not have read. On `__compaction`, they also count the compacted ledger, which Pulsar can drop
 *   with that cursor.
 * - `topics delete` counts all stored entries, including acknowledged, compacted and offloaded ones. A scalable topic
 *   reports only its backlogs.
 * - `topics migrate` counts compacted and unreplicated entries, and the backlog of subscriptions that `--force` leaves
 *   behind. These stay readable until the former topic is deleted.
 * - `policies set` and `remove` count the entries or backlogs that the policy governs, as `atRisk`.
 */
export interface Loss {
  readonly count: number;
  readonly unit: "entries" | "messages";
  /** Set when the broker does not report enough for an exact count. */
  readonly bound?: "up to" | "at least" | undefined;
  /** How many of the entries are in a compacted ledger. */
  readonly compacted?: number | undefined;
  /** How many of the entries have not reached another cluster yet. */
  readonly unreplicated?: number | undefined;
  /** The size of those in tiered storage. */
  readonly offloadedBytes?: number | undefined;
}

export const UNKNOWN: Loss = entries(0, "at least");

export function entries(count: number, bound?: Loss["bound"]): Loss {
  return { count, unit: "entries", bound };
}

export function isNothing({ count, bound }: Loss): boolean {
  return count === 0 && bound !== "at least";
}

/** Turns an exact count into an upper bound. */
export function atMost(loss: Loss): Loss {
  return loss.count > 0 ? { ...loss, bound: loss.bound ?? "up to" } : loss;
}

/** Adds up counts of entries. */
export function totalLoss(all: readonly Loss[]): Loss {
  // An upper bound adds nothing to a lower bound.
  const parts = all.some(({ bound }) => bound === "at least") ? all.filter(({ bound }) => bound !== "up to") : all;
  const sum = (field: Exclude<keyof Loss, "unit" | "bound">): number =>
    parts.reduce((total, part) => total + (part[field] ?? 0), 0);
  return {
    ...entries(sum("count"), parts.find(({ bound }) => bound !== undefined)?.bound),
    compacted: sum("compacted") || undefined,
    unreplicated: sum("unreplicated") || undefined,
    offloadedBytes: sum("offloadedBytes") || undefined,
  };
}

export function describeLoss({ count, unit, bound, compacted, unreplicated, offloadedBytes }: Loss): string {
  if (bound === "at least" && count === 0) return "an unknown number of messages";
  const amount = unit === "messages" ? counted(count, "message") : counted(count, "entry", "entries");
  const details = [
    compacted && counted(compacted, "compacted entry", "compacted entries"),
    unreplicated && `${counted(unreplicated, "entry", "entries")} not yet replicated`,
    offloadedBytes && counted(offloadedBytes, "offloaded byte"),
  ].filter(Boolean);
  const total = bound === undefined ? amount : `${bound} ${amount}`;
  return details.length === 0 ? total : `${total}, including ${details.join(" and ")}`;
}
