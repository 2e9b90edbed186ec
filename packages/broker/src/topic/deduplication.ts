import type { MessageMetadata } from "@pulsewire/protocol";
import { EARLIEST, type Position } from "../position/position.ts";
import type { Entry } from "../storage/entry.ts";
import type { JsonValue } from "../storage/storage.ts";
import type { TopicDocuments } from "./topic-documents.ts";

/** `unknown` means that an earlier write of this sequence id is still in flight and may yet fail. */
export type DuplicateStatus = "new" | "duplicate" | "unknown";

/** Pulsar's `brokerDeduplicationMaxNumberOfProducers`. */
const MAX_PRODUCERS = 10_000;
/** Pulsar's `brokerDeduplicationEntriesInterval`. */
const SNAPSHOT_INTERVAL = 1000;

/**
 * Tracks the highest pushed and highest stored sequence id for each producer name. Snapshots the stored ids
 * periodically, so that loading a topic replays only the entries after the snapshot.
 */
export class Deduplication {
  readonly #documents: TopicDocuments;
  readonly #pushed = new Map<string, number | bigint>();
  /** Least recently used first. */
  readonly #stored = new Map<string, number | bigint>();
  #isEnabled = false;
  #sinceSnapshot = 0;
  #lastPosition: Position = EARLIEST;

  constructor(documents: TopicDocuments) {
    this.#documents = documents;
  }

  get isEnabled(): boolean {
    return this.#isEnabled;
  }

  /**
   * Enables deduplication and loads the snapshot.
   *
   * @returns the position after which entries must be replayed
   */
  enable(): Position {
    this.#isEnabled = true;
    this.#clear();
    const document = this.#documents.getObject("deduplication");
    if (document === undefined) return EARLIEST;
    const { ledgerId, entryId, producers } = document;
    if (typeof ledgerId !== "number" || typeof entryId !== "number" || !Array.isArray(producers)) return EARLIEST;
    for (const pair of producers) {
      if (!Array.isArray(pair)) continue;
      const [name, id] = pair as readonly JsonValue[];
      if (typeof name === "string" && typeof id === "string") this.#keep(name, canonical(BigInt(id)));
    }
    this.#lastPosition = { ledgerId, entryId };
    return this.#lastPosition;
  }

  /** Disables deduplication and discards its state, including the snapshot. */
  disable(): void {
    if (this.#isEnabled || this.#documents.get("deduplication") !== undefined) this.#documents.delete("deduplication");
    this.#isEnabled = false;
    this.#clear();
  }

  /** Applies a previously stored entry during recovery. */
  replay(entry: Entry): void {
    const { metadata, position } = entry;
    this.#lastPosition = position;
    if (metadata.markerType !== undefined || !isLastChunk(metadata)) return;
    this.#keep(metadata.producerName, lastSequenceIdOf(metadata));
  }

  /**
   * Classifies a message and, if it is new, records its sequence id as pushed. A duplicate gets a receipt without an id
   * at once. Pulsar often rejects one that arrives before the original is stored, and the client resends it.
   */
  check(
    producerName: string,
    sequenceId: number | bigint,
    lastSequenceId: number | bigint,
    metadata: MessageMetadata,
    isChunk: boolean,
  ): DuplicateStatus {
    // All chunks share a sequence id, so only the last one is checked.
    if (isChunk && !isLastChunk(metadata)) return "new";
    const pushed = this.#pushed.get(producerName);
    if (pushed !== undefined && sequenceId <= pushed) {
      const stored = this.#stored.get(producerName);
      return stored !== undefined && sequenceId <= stored ? "duplicate" : "unknown";
    }
    this.#pushed.set(producerName, lastSequenceId);
    return "new";
  }

  onStored(
    producerName: string,
    lastSequenceId: number | bigint,
    metadata: MessageMetadata,
    isChunk: boolean,
    position: Position,
  ): void {
    if (!isChunk || isLastChunk(metadata)) {
      this.#stored.delete(producerName);
      this.#stored.set(producerName, lastSequenceId);
      if (this.#stored.size > MAX_PRODUCERS) this.#evictOldest();
    }
    this.#lastPosition = position;
    if (++this.#sinceSnapshot >= SNAPSHOT_INTERVAL) this.takeSnapshot();
  }

  /** Rolls back the pushed ids, because appends after a failed one also fail. */
  onAppendFailed(): void {
    this.#pushed.clear();
    for (const [name, id] of this.#stored) this.#pushed.set(name, id);
  }

  /** Returns -1 for an unknown producer. */
  lastSequenceId(producerName: string): number | bigint {
    return this.#pushed.get(producerName) ?? -1;
  }

  /** Saves the stored ids if they have changed. */
  takeSnapshot(): void {
    if (!this.#isEnabled || this.#sinceSnapshot === 0) return;
    this.#sinceSnapshot = 0;
    this.#documents.put("deduplication", {
      ledgerId: this.#lastPosition.ledgerId,
      entryId: this.#lastPosition.entryId,
      producers: [...this.#stored].map(([name, id]) => [name, String(id)]),
    });
  }

  #keep(name: string, id: number | bigint): void {
    this.#stored.delete(name);
    this.#stored.set(name, id);
    this.#pushed.set(name, id);
    this.#sinceSnapshot++;
    if (this.#stored.size > MAX_PRODUCERS) this.#evictOldest();
  }

  #evictOldest(): void {
    for (const name of this.#stored.keys()) {
      this.#stored.delete(name);
      this.#pushed.delete(name);
      return;
    }
  }

  #clear(): void {
    this.#stored.clear();
    this.#pushed.clear();
    this.#sinceSnapshot = 0;
    this.#lastPosition = EARLIEST;
  }
}

function isLastChunk({ chunkId, numChunksFromMsg }: MessageMetadata): boolean {
  return chunkId === undefined || numChunksFromMsg === undefined || chunkId === numChunksFromMsg - 1;
}

function lastSequenceIdOf({ sequenceId, highestSequenceId }: MessageMetadata): number | bigint {
  return highestSequenceId !== undefined && highestSequenceId > sequenceId ? highestSequenceId : sequenceId;
}

// Keep the canonical form used elsewhere: a number if safe, otherwise a bigint.
function canonical(id: bigint): number | bigint {
  return id <= Number.MAX_SAFE_INTEGER && id >= Number.MIN_SAFE_INTEGER ? Number(id) : id;
}
