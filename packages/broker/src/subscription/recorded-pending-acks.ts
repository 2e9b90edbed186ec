import type { Position } from "../position/position.ts";
import type { JsonValue } from "../storage/storage.ts";
import { type PendingAckSet, PendingAcks } from "../transaction/pending-acks.ts";
import { formatTxnId, type TxnId } from "../transaction/txn-id.ts";

type Words = readonly (number | bigint)[];

interface PendingRecord {
  readonly position: Position;
  readonly words: Words;
  readonly batchSize: number;
}

interface TxnRecord {
  readonly txn: TxnId;
  readonly individual: PendingRecord[];
  cumulative: PendingRecord | undefined;
}

/** Makes pending acknowledgements serializable, because open transactions survive a topic unload. */
export class RecordedPendingAcks extends PendingAcks {
  readonly #records = new Map<string, TxnRecord>();

  override individual(txn: TxnId, position: Position, words: Words, batchSize: number): void {
    super.individual(txn, position, words, batchSize);
    this.#recordOf(txn).individual.push({ position, words, batchSize });
  }

  override cumulative(txn: TxnId, position: Position, words: Words): void {
    super.cumulative(txn, position, words);
    this.#recordOf(txn).cumulative = { position, words, batchSize: 0 };
  }

  override end(txn: TxnId): PendingAckSet | undefined {
    this.#records.delete(formatTxnId(txn));
    return super.end(txn);
  }

  /** Returns one item per transaction, with 64-bit integers as strings. */
  toJson(): JsonValue[] {
    return Array.from(this.#records.values(), ({ txn, individual, cumulative }) => ({
      mostBits: String(txn.mostBits),
      leastBits: String(txn.leastBits),
      individual: individual.map(recordToJson),
      cumulative: cumulative === undefined ? null : recordToJson(cumulative),
    }));
  }

  /** Restores the output of {@link RecordedPendingAcks.toJson}. */
  restore(items: readonly JsonValue[]): void {
    for (const item of items) {
      if (typeof item !== "object" || item === null || !("mostBits" in item)) continue;
      const txn = { mostBits: toNumber(item["mostBits"]), leastBits: toNumber(item["leastBits"]) };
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
  }

  #recordOf(txn: TxnId): TxnRecord {
    const key = formatTxnId(txn);
    const known = this.#records.get(key);
    if (known !== undefined) return known;
    const record: TxnRecord = { txn, individual: [], cumulative: undefined };
    this.#records.set(key, record);
    return record;
  }
}

function recordToJson({ position, words, batchSize }: PendingRecord): JsonValue {
  return [position.ledgerId, position.entryId, batchSize, words.map(String)];
}

function recordFromJson(json: JsonValue): PendingRecord {
  const [ledgerId, entryId, batchSize, words] = listOf(json);
  const position = { ledgerId: Number(ledgerId), entryId: Number(entryId) };
  return { position, words: listOf(words).map(toNumber), batchSize: Number(batchSize) };
}

function listOf(json: JsonValue | undefined): readonly JsonValue[] {
  return Array.isArray(json) ? json : [];
}

/** Parses a 64-bit integer into its canonical form: a number if safe, otherwise a bigint. */
function toNumber(json: JsonValue | undefined): number | bigint {
  const value = BigInt(typeof json === "string" ? json : 0);
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}
