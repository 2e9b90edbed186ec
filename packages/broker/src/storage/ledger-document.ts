import { BrokerError } from "../errors.ts";
import type { ChainLedger } from "./ledger-chain.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "./storage.ts";

/** A ledger's persisted metadata. If `entries` is undefined, the count comes from the ledger store. */
export interface StoredLedger {
  readonly id: number;
  readonly entries: number | undefined;
  readonly sizeBytes: number | undefined;
  readonly closedAtMs: number | undefined;
}

/** A managed ledger's persisted state. */
export interface StoredLedgerList {
  readonly isTerminated: boolean;
  readonly ledgers: readonly StoredLedger[];
}

export function ledgerListPath(name: string): string {
  return `/managed-ledgers/${name}`;
}

/** Omits the counts of ledgers that are still being written. */
export function toLedgerDocument(ledgers: readonly ChainLedger[], isTerminated: boolean): JsonValue {
  return {
    ...(isTerminated && { terminated: true }),
    ledgers: ledgers.map((ledger) =>
      ledger.closedAtMs === undefined || ledger.confirmed !== ledger.appended
        ? { id: ledger.id }
        : { id: ledger.id, entries: ledger.confirmed, sizeBytes: ledger.sizeBytes, closedAtMs: ledger.closedAtMs },
    ),
  };
}

/** @throws BrokerError STORAGE_CORRUPT if the document is invalid */
export function fromLedgerDocument(name: string, document: JsonValue): StoredLedgerList {
  const fail = (): never => {
    throw new BrokerError("STORAGE_CORRUPT", `The document ${ledgerListPath(name)} is not a valid ledger list`);
  };
  const fields = recordOf(document) ?? fail();
  const ledgers: unknown = fields["ledgers"];
  if (!Array.isArray(ledgers)) return fail();
  return {
    isTerminated: fields["terminated"] === true,
    ledgers: ledgers.map((item: JsonValue) => {
      const ledger = recordOf(item) ?? fail();
      const id = ledger["id"];
      if (typeof id !== "number") return fail();
      return {
        id,
        entries: numberOf(ledger["entries"]),
        sizeBytes: numberOf(ledger["sizeBytes"]),
        closedAtMs: numberOf(ledger["closedAtMs"]),
      };
    }),
  };
}

function recordOf(value: JsonValue): JsonObject | undefined {
  return isJsonObject(value) ? value : undefined;
}

function numberOf(value: JsonValue | undefined): number | undefined {
  return typeof value === "number" ? value : undefined;
}
