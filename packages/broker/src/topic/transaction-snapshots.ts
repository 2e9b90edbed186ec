import { MarkerType } from "@pulsewire/protocol";
import { comparePositions, EARLIEST, type Position } from "../position/position.ts";
import type { Entry } from "../storage/entry.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { TransactionBuffer, TxnExtent } from "../transaction/transaction-buffer.ts";
import type { TxnId } from "../transaction/txn-id.ts";
import type { TopicDocuments } from "./topic-documents.ts";
import { entriesAfter } from "./topic-recovery.ts";

/** Minimum number of entries between two snapshots on a busy topic. */
const SNAPSHOT_INTERVAL = 1000;

type StoredPosition = Pick<Position, "ledgerId" | "entryId">;
type StoredExtent = readonly [mostBits: string, leastBits: string, first: StoredPosition, last: StoredPosition];

type Snapshot = {
  /** The last entry that the snapshot covers. */
  readonly position: StoredPosition;
  readonly open: readonly StoredExtent[];
  readonly aborted: readonly StoredExtent[];
  readonly endCounts: TransactionBuffer["endCounts"];
};

/** Persists a topic's transaction buffer, so that loading the topic only reads the entries after the last snapshot. */
export class TransactionSnapshots {
  readonly #buffer: TransactionBuffer;
  readonly #ledger: ManagedLedger;
  readonly #documents: TopicDocuments;
  /** False until the topic's first transaction. */
  #isEnabled: boolean;
  #entriesSinceSnapshot = 0;

  constructor(buffer: TransactionBuffer, ledger: ManagedLedger, documents: TopicDocuments) {
    this.#buffer = buffer;
    this.#ledger = ledger;
    this.#documents = documents;
    this.#isEnabled = documents.get("transactions") !== undefined;
  }

  /**
   * Rebuilds the buffer from storage.
   *
   * @param isKnown whether the coordinator will still end a transaction. Any other is aborted, or it would block readers forever.
   */
  recover(isKnown: (txn: TxnId) => boolean): void {
    if (!this.#isEnabled) return;
    // Older versions stored `true` instead of a snapshot.
    const snapshot = this.#documents.getObject("transactions") as Snapshot | undefined;
    if (snapshot !== undefined) this.#restore(snapshot);
    for (const entry of entriesAfter(this.#ledger, snapshot?.position ?? EARLIEST)) this.#replay(entry);
    for (const { txn } of this.#buffer.open.values()) if (!isKnown(txn)) this.#buffer.onEnded(txn, "abort");
    this.saveIfChanged();
  }

  /** Call before appending a transactional entry or marker. */
  enable(): void {
    if (this.#isEnabled) return;
    this.#isEnabled = true;
    this.#save();
  }

  /** Call once the buffer has seen the entry. */
  onEntryStored(): void {
    if (!this.#isEnabled) return;
    const { open, aborted } = this.#buffer;
    // Large snapshots are written less often, which keeps the cost per entry constant.
    if (++this.#entriesSinceSnapshot >= SNAPSHOT_INTERVAL + open.size + aborted.size) this.#save();
  }

  saveIfChanged(): void {
    if (this.#entriesSinceSnapshot > 0) this.#save();
  }

  #save(): void {
    const position = this.#ledger.lastConfirmed;
    const { open, aborted, endCounts } = this.#buffer;
    const encode = (extents: ReadonlyMap<string, TxnExtent>): StoredExtent[] =>
      [...extents.values()]
        // The buffer also tracks entries that are not stored yet, and may never be.
        .filter(({ first }) => comparePositions(first, position) <= 0)
        .map(({ txn, first, last }) => [String(txn.mostBits), String(txn.leastBits), first, last]);
    const snapshot: Snapshot = { position, open: encode(open), aborted: encode(aborted), endCounts: { ...endCounts } };
    this.#documents.put("transactions", snapshot);
    this.#entriesSinceSnapshot = 0;
  }

  #restore(snapshot: Snapshot): void {
    const oldest = this.#ledger.firstPosition();
    for (const state of ["aborted", "open"] as const) {
      for (const [mostBits, leastBits, first, last] of snapshot[state]) {
        // Trimmed since the snapshot, possibly along with the marker that ended it.
        if (comparePositions(last, oldest) < 0) continue;
        const txn = { mostBits: BigInt(mostBits), leastBits: BigInt(leastBits) };
        this.#buffer.onAppended(txn, first);
        this.#buffer.onAppended(txn, last);
        if (state === "aborted") this.#buffer.onEnded(txn, "abort");
      }
    }
    Object.assign(this.#buffer.endCounts, snapshot.endCounts);
  }

  #replay({ metadata, position }: Entry): void {
    this.#entriesSinceSnapshot++;
    const { txnidMostBits: mostBits, txnidLeastBits: leastBits, markerType } = metadata;
    if (mostBits === undefined || leastBits === undefined) return;
    const txn = { mostBits, leastBits };
    if (markerType === undefined) this.#buffer.onAppended(txn, position);
    else if (markerType === MarkerType.TXN_COMMIT) this.#buffer.onEnded(txn, "commit");
    else if (markerType === MarkerType.TXN_ABORT) this.#buffer.onEnded(txn, "abort");
  }
}
