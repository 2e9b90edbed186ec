import { readObject } from "../catalog/metadata-paths.ts";
import type { JsonObject, JsonValue, MetadataStore } from "../storage/storage.ts";

/** As reported by `GET /admin/v3/transactions/transactionMetadata/...`. */
export type TransactionStatus = "OPEN" | "COMMITTING" | "COMMITTED" | "ABORTING" | "ABORTED" | "TIME_OUT";

export interface TransactionSubscription {
  readonly topic: string;
  readonly subscription: string;
}

/** The coordinator's state for one transaction, persisted after every change. */
export interface TransactionRecord {
  readonly leastBits: number;
  readonly openTimestamp: number;
  readonly timeoutMs: number;
  readonly owner: string | undefined;
  status: TransactionStatus;
  readonly partitions: Set<string>;
  /** Keyed by `subscriptionKey`. */
  readonly subscriptions: Map<string, TransactionSubscription>;
}

const COORDINATOR_PATH = "/transaction-coordinator/0";
const path = (leastBits: number): string => `${COORDINATOR_PATH}/${leastBits}`;

/** A newline is a safe separator because topic names cannot contain one. */
export function subscriptionKey({ topic, subscription }: TransactionSubscription): string {
  return `${topic}\n${subscription}`;
}

export function putTransaction(metadata: MetadataStore, record: TransactionRecord): void {
  metadata.put(path(record.leastBits), {
    status: record.status,
    openTimestamp: record.openTimestamp,
    timeoutMs: record.timeoutMs,
    ...(record.owner === undefined ? {} : { owner: record.owner }),
    partitions: [...record.partitions],
    subscriptions: [...record.subscriptions.values()].map(({ topic, subscription }) => ({ topic, subscription })),
  });
}

export function deleteTransaction(metadata: MetadataStore, leastBits: number): void {
  metadata.delete(path(leastBits));
}

/** Returns the transactions that were unfinished when the broker stopped, oldest first. */
export function storedTransactions(metadata: MetadataStore): TransactionRecord[] {
  const records: TransactionRecord[] = [];
  for (const at of metadata.list(COORDINATOR_PATH)) {
    const leastBits = Number(at.slice(COORDINATOR_PATH.length + 1));
    const document = readObject(metadata, at);
    if (Number.isSafeInteger(leastBits) && document !== undefined) records.push(fromDocument(leastBits, document));
  }
  return records.sort((a, b) => a.leastBits - b.leastBits);
}

/** Returns the upper bound of the ids that may have been allocated. */
export function storedIdLimit(metadata: MetadataStore): number {
  const limit = readObject(metadata, COORDINATOR_PATH)?.["idLimit"];
  return typeof limit === "number" ? limit : 0;
}

export function putIdLimit(metadata: MetadataStore, idLimit: number): void {
  metadata.put(COORDINATOR_PATH, { idLimit });
}

function fromDocument(leastBits: number, document: JsonObject): TransactionRecord {
  const { status, openTimestamp, timeoutMs, owner, partitions, subscriptions } = document;
  const members = list(subscriptions).flatMap((value): TransactionSubscription[] => {
    if (typeof value !== "object" || value === null || Array.isArray(value)) return [];
    const { topic, subscription } = value as JsonObject;
    return typeof topic === "string" && typeof subscription === "string" ? [{ topic, subscription }] : [];
  });
  return {
    leastBits,
    openTimestamp: typeof openTimestamp === "number" ? openTimestamp : 0,
    timeoutMs: typeof timeoutMs === "number" ? timeoutMs : 0,
    owner: typeof owner === "string" ? owner : undefined,
    status: status === "COMMITTING" || status === "ABORTING" ? status : "OPEN",
    partitions: new Set(list(partitions).filter((value) => typeof value === "string")),
    subscriptions: new Map(members.map((member) => [subscriptionKey(member), member])),
  };
}

function list(value: JsonValue | undefined): readonly JsonValue[] {
  return Array.isArray(value) ? (value as readonly JsonValue[]) : [];
}
