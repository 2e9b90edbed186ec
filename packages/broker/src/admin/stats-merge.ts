import { isJsonObject, type JsonObject, type JsonValue } from "../storage/storage.ts";

/** Limits, timestamps and averages cannot be summed, so the maximum is used. */
const NOT_SUMMED = /Timestamp|TimeStamp|Limit$|LimitSize|LimitTime|oldest|averageMsgSize/;
/** Fields that apply only to a single topic. */
const OMITTED: ReadonlySet<string> = new Set(["deduplicationStatus", "ownerBroker", "topicEpoch"]);
/** Fields that are 0 in aggregated stats. */
const NOT_MERGED = /^last(?:Consumed|Acked|MarkDelete)|^avgMessagesPerEntry$|^producerId$/;

/** Aggregates topic stats as Pulsar does, summing counts and rates. */
export function mergeTopicStats(all: readonly JsonObject[]): JsonObject {
  let merged: JsonObject = {};
  for (const stats of all) {
    const shared = Object.fromEntries(Object.entries(stats).filter(([key]) => !OMITTED.has(key)));
    merged = mergeObjects(merged, shared);
  }
  return merged;
}

function mergeObjects(a: JsonObject, b: JsonObject): JsonObject {
  const merged: Record<string, JsonValue> = { ...a };
  for (const [key, value] of Object.entries(b)) merged[key] = mergeValues(key, a[key], value);
  return merged;
}

function mergeValues(key: string, a: JsonValue | undefined, b: JsonValue): JsonValue {
  if (Array.isArray(b)) return mergeMembers(Array.isArray(a) ? a : [], b as readonly JsonValue[]);
  if (isJsonObject(b)) return mergeObjects(isJsonObject(a) ? a : {}, b);
  if (typeof b === "number" && NOT_MERGED.test(key)) return 0;
  if (a === undefined) return b;
  if (typeof a === "boolean" && typeof b === "boolean") return a || b;
  if (typeof a !== "number" || typeof b !== "number") return a;
  if (key.startsWith("earliest")) return a === 0 || b === 0 ? a + b : Math.min(a, b);
  return NOT_SUMMED.test(key) ? Math.max(a, b) : a + b;
}

/**
 * Merges producer or consumer lists by index, as Pulsar does, because one client may use a different name on each
 * partition.
 */
function mergeMembers(a: readonly JsonValue[], b: readonly JsonValue[]): JsonValue[] {
  const merged = [...a];
  for (const [index, member] of b.entries()) {
    const present = merged[index];
    if (isJsonObject(member)) merged[index] = mergeObjects(isJsonObject(present) ? present : {}, numbersOf(member));
  }
  return merged;
}

/** Keeps the producer or consumer fields that can be aggregated. */
function numbersOf(member: JsonObject): JsonObject {
  const isKept = (key: string, value: JsonValue): boolean =>
    typeof value === "number" || typeof value === "boolean" || key === "consumerName";
  return Object.fromEntries(Object.entries(member).filter(([key, value]) => isKept(key, value)));
}
