import { pendingAckLogsOf } from "@pulsewire/protocol/internal";
import type { Position } from "../position/position.ts";
import type { JsonValue, MetadataStore } from "../storage/storage.ts";
import { PendingAcks, type PendingAcksOwner } from "../transaction/pending-acks.ts";
import { formatTxnId, type TxnId } from "../transaction/txn-id.ts";
import { int64Of, listOf } from "./cursor/cursor-document.ts";

type Words = readonly (number | bigint)[];

interface PendingRecord {
  readonly position: Position;
  readonly words: Words;
  readonly batchSize: number;
}

/** Pulsar creates a topic for a subscription's first transactional acknowledgement. This document stands for it. */
export function pendingAckLogPath(name: string): string {
  return `/pending-ack-logs/${encodeURIComponent(name)}`;
}

/**
 * Stores pending acknowledgements, because open transactions survive a topic unload. Each has its own numbered
 * document, so the cost of storing one does not depend on how many are pending.
 */
export class RecordedPendingAcks extends PendingAcks {
  /** Undefined while nothing is to be stored. */
  #metadata: MetadataStore | undefined;
  readonly #prefix: string;
  readonly #logPath: string;
  readonly #pathsByTxn = new Map<string, string[]>();
  #nextNumber = 0;

  /** @param metadata undefined for a non-durable subscription */
  constructor(owner: PendingAcksOwner, metadata: MetadataStore | undefined, cursorPath: string) {
    super(owner);
    this.#metadata = metadata;
    this.#prefix = `/pending-acks/${encodeURIComponent(cursorPath)}`;
    this.#logPath = pendingAckLogPath(pendingAckLogsOf(owner.topic, owner.subscription)[0]);
  }

  override individual(txn: TxnId, position: Position, words: Words, batchSize: number): void {
    super.individual(txn, position, words, batchSize);
    this.#store(txn, { individual: [recordToJson({ position, words, batchSize })] });
  }

  override cumulative(txn: TxnId, position: Position, words: Words): void {
    super.cumulative(txn, position, words);
    this.#store(txn, { cumulative: recordToJson({ position, words, batchSize: 0 }) });
  }

  /** Deletes a transaction's documents. The cursor that holds its outcome must be stored first. */
  forget(txn: TxnId): void {
    const key = formatTxnId(txn);
    for (const path of this.#pathsByTxn.get(key) ?? []) this.#metadata?.delete(path);
    this.#pathsByTxn.delete(key);
  }

  /** Deletes all documents and disables further writes. */
  delete(): void {
    for (const path of this.#metadata?.list(this.#prefix) ?? []) this.#metadata?.delete(path);
    this.#metadata?.delete(this.#logPath);
    this.#metadata = undefined;
  }

  /** @param fromCursor acknowledgements that an earlier release stored in the cursor's document */
  load(fromCursor: readonly JsonValue[]): void {
    const metadata = this.#metadata;
    if (metadata === undefined) return;
    const paths = metadata.list(this.#prefix);
    if (fromCursor.length > 0) {
      // These documents are left from an interrupted migration.
      for (const path of paths) metadata.delete(path);
      for (const item of fromCursor) this.#apply(item);
      return;
    }
    const numbers = paths.map((path) => Number(path.slice(this.#prefix.length + 1))).sort((a, b) => a - b);
    for (const number of numbers) {
      this.#nextNumber = number;
      this.#apply(metadata.get(`${this.#prefix}/${number}`));
    }
  }

  #apply(item: JsonValue | undefined): void {
    if (typeof item !== "object" || item === null || !("mostBits" in item)) return;
    const txn = { mostBits: int64Of(item["mostBits"]), leastBits: int64Of(item["leastBits"]) };
    for (const each of listOf(item["individual"])) {
      const { position, words, batchSize } = recordFromJson(each);
      this.individual(txn, position, words, batchSize);
    }
    const cumulative = item["cumulative"];
    if (Array.isArray(cumulative)) {
      const { position, words } = recordFromJson(cumulative);
      this.cumulative(txn, position, words);
    }
  }

  #store(txn: TxnId, fields: Record<string, JsonValue>): void {
    if (this.#metadata === undefined) return;
    if (this.#metadata.get(this.#logPath) === undefined) this.#metadata.put(this.#logPath, {});
    const path = `${this.#prefix}/${this.#nextNumber++}`;
    this.#metadata.put(path, { mostBits: String(txn.mostBits), leastBits: String(txn.leastBits), ...fields });
    const key = formatTxnId(txn);
    const paths = this.#pathsByTxn.get(key);
    if (paths === undefined) this.#pathsByTxn.set(key, [path]);
    else paths.push(path);
  }
}

function recordToJson({ position, words, batchSize }: PendingRecord): JsonValue {
  return [position.ledgerId, position.entryId, batchSize, words.map(String)];
}

function recordFromJson(json: JsonValue): PendingRecord {
  const [ledgerId, entryId, batchSize, words] = listOf(json);
  const position = { ledgerId: Number(ledgerId), entryId: Number(entryId) };
  return { position, words: listOf(words).map(int64Of), batchSize: Number(batchSize) };
}
