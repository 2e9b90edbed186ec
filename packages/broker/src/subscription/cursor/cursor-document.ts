import { AckSet } from "@pulsewire/protocol";
import type { Position } from "../../position/position.ts";
import type { JsonValue } from "../../storage/storage.ts";
import type { CursorState } from "./cursor.ts";
import { EntryRanges } from "./entry-ranges.ts";
import { PositionMap } from "./position-map.ts";

/** As in Pulsar, further ranges and batches are not stored, so their messages are redelivered after a restart. */
const MAX_STORED_RANGES = 10_000;

/** A subscription's persisted state. */
export interface CursorDocument {
  readonly state: CursorState;
  readonly properties: Readonly<Record<string, string>>;
  readonly isReplicated: boolean;
  /** Acknowledgements of open transactions. Only earlier releases wrote them here. */
  readonly pendingAcks: readonly JsonValue[];
}

/** Encodes positions as pairs, ranges as flat (ledger, first, last) triples, and bitset words as strings. */
export function toCursorJson({ state, properties, isReplicated }: Omit<CursorDocument, "pendingAcks">): JsonValue {
  const deleted: number[] = [];
  state.deleted.forEachRange((ledgerId, start, end) => {
    if (deleted.length < MAX_STORED_RANGES * 3) deleted.push(ledgerId, start, end);
  });
  const batches: JsonValue[] = [];
  state.batches.forEach((set, ledgerId, entryId) => {
    if (batches.length < MAX_STORED_RANGES) batches.push([ledgerId, entryId, set.size, set.toWords().map(String)]);
  });
  return { markDelete: toPair(state.markDelete), deleted, batches, properties, isReplicated };
}

/** Inverse of {@link toCursorJson}. Returns undefined for an invalid document. */
export function fromCursorJson(json: JsonValue | undefined): CursorDocument | undefined {
  if (typeof json !== "object" || json === null || !("markDelete" in json)) return undefined;
  const markDelete = fromPair(json["markDelete"]);
  if (markDelete === undefined) return undefined;
  const deleted = new EntryRanges();
  const flat = listOf(json["deleted"]);
  for (let i = 0; i + 2 < flat.length; i += 3)
    deleted.addLast(Number(flat[i]), Number(flat[i + 1]), Number(flat[i + 2]));
  const batches = new PositionMap<AckSet>();
  for (const batch of listOf(json["batches"])) {
    const [ledgerId, entryId, size, words] = listOf(batch);
    const set = AckSet.fromWords(listOf(words).map(int64Of), Number(size));
    batches.set(Number(ledgerId), Number(entryId), set);
  }
  const properties: Record<string, string> = {};
  for (const [key, value] of Object.entries(json["properties"] ?? {})) properties[key] = String(value);
  const isReplicated = json["isReplicated"] === true;
  return {
    state: { markDelete, deleted, batches },
    properties,
    isReplicated,
    pendingAcks: listOf(json["pendingAcks"]),
  };
}

function toPair({ ledgerId, entryId }: Position): JsonValue {
  return [ledgerId, entryId];
}

function fromPair(json: JsonValue | undefined): Position | undefined {
  const [ledgerId, entryId] = listOf(json);
  return typeof ledgerId === "number" && typeof entryId === "number" ? { ledgerId, entryId } : undefined;
}

export function listOf(json: JsonValue | undefined): readonly JsonValue[] {
  return Array.isArray(json) ? json : [];
}

/** Parses a 64-bit word into its canonical form: a number if safe, otherwise a bigint. */
/** Parses a 64-bit integer into its canonical form: a number if safe, otherwise a bigint. */
export function int64Of(json: JsonValue | undefined): number | bigint {
  const word = BigInt(typeof json === "string" ? json : 0);
  return word >= -9007199254740991n && word <= 9007199254740991n ? Number(word) : word;
}
