import type { OnStored } from "../storage.ts";
import { ENTRY_HEADER_BYTES, RECORD_HEADER_BYTES } from "./record-format.ts";

/** A record's location: segment number * 2^32 + offset. */
export type Location = number;

const SEGMENT_FACTOR = 2 ** 32;
const NOT_STORED = -1;

export function toLocation(segment: number, offset: number): Location {
  return segment * SEGMENT_FACTOR + offset;
}

export function segmentOf(location: Location): number {
  return Math.floor(location / SEGMENT_FACTOR);
}

export function offsetOf(location: Location): number {
  return location % SEGMENT_FACTOR;
}

/** A rejected append whose callback must wait for earlier appends. */
export interface RejectedAppend {
  readonly error: Error;
  readonly onStored: OnStored;
}

export const ENTRY_OVERHEAD_BYTES: number = RECORD_HEADER_BYTES + ENTRY_HEADER_BYTES;

/** Indexes the locations of a ledger's entries, using 12 bytes of memory per entry. */
export class FileLedger {
  readonly id: number;
  nextEntryId = 0;
  /** Set when an append fails. Later entries must not be stored. */
  failure: Error | undefined;
  /** Number of appends in flight. */
  pending = 0;
  /** Notified once no appends are in flight. Until then, new appends are rejected too. */
  rejected: RejectedAppend[] = [];
  /** Total record size of stored and in-flight entries. */
  usedBytes = 0;
  isDeleted = false;
  /** Bytes of stored entries. */
  sizeBytes = 0;
  readonly recordBytesBySegment: Map<number, number> = new Map();
  #locations: Float64Array<ArrayBuffer> = new Float64Array(0);
  #recordBytes: Uint32Array<ArrayBuffer> = new Uint32Array(0);
  #stored = 0;
  #end = 0;

  constructor(id: number) {
    this.id = id;
  }

  /** Number of contiguous entries, starting at entry 0. */
  get storedEntries(): number {
    return this.#stored;
  }

  /** The first missing entry that precedes a stored one. */
  get firstGap(): number | undefined {
    return this.#stored < this.#end ? this.#stored : undefined;
  }

  locationOf(entryId: number): Location | undefined {
    const location = entryId < this.#end ? this.#locations[entryId] : undefined;
    return location === undefined || location === NOT_STORED ? undefined : location;
  }

  recordBytesOf(entryId: number): number {
    return this.#recordBytes[entryId] ?? 0;
  }

  /** Records the location of a new or moved entry and returns its previous location. */
  place(entryId: number, location: Location, recordBytes: number): Location | undefined {
    this.#reserve(entryId + 1);
    const before = this.locationOf(entryId);
    this.#locations[entryId] = location;
    this.#recordBytes[entryId] = recordBytes;
    this.#end = Math.max(this.#end, entryId + 1);
    while (this.#stored < this.#end && this.#locations[this.#stored] !== NOT_STORED) this.#stored++;
    this.#count(segmentOf(location), recordBytes);
    if (before === undefined) this.sizeBytes += recordBytes - ENTRY_OVERHEAD_BYTES;
    else this.#count(segmentOf(before), -recordBytes);
    return before;
  }

  #count(segment: number, bytes: number): void {
    const sum = (this.recordBytesBySegment.get(segment) ?? 0) + bytes;
    if (sum === 0) this.recordBytesBySegment.delete(segment);
    else this.recordBytesBySegment.set(segment, sum);
  }

  #reserve(size: number): void {
    if (size <= this.#locations.length) return;
    const capacity = Math.max(size, this.#locations.length * 2, 16);
    const locations = new Float64Array(capacity).fill(NOT_STORED);
    locations.set(this.#locations);
    const recordBytes = new Uint32Array(capacity);
    recordBytes.set(this.#recordBytes);
    this.#locations = locations;
    this.#recordBytes = recordBytes;
  }
}
