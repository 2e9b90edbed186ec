import type { TopicName } from "@pulsewire/protocol";
import type { TxnId } from "./transaction-buffer.ts";

/** As reported by `GET /admin/v3/transactions/transactionMetadata/...`. */
export type TransactionStatus = "OPEN" | "COMMITTING" | "COMMITTED" | "ABORTING" | "ABORTED" | "TIME_OUT";

/** The broker's only transaction coordinator (id 0). With `dataDir`, outcomes survive a process restart. */
export interface TransactionCoordinator {
  /** Number of coordinators: the partitions of `transaction_coordinator_assign`. */
  readonly count: number;
  /** @throws ServerFailure */
  open(timeoutMs: number, owner: string | undefined): TxnId;
  /** @throws ServerFailure TransactionNotFound, InvalidTxnStatus */
  addPartitions(txn: TxnId, partitions: readonly string[]): void;
  /** @throws ServerFailure TransactionNotFound, InvalidTxnStatus */
  addSubscriptions(
    txn: TxnId,
    subscriptions: readonly { readonly topic: string; readonly subscription: string }[],
  ): void;
  /** Commits or aborts on all participants. @throws ServerFailure TransactionNotFound, InvalidTxnStatus */
  end(txn: TxnId, action: "commit" | "abort"): Promise<void>;
  /** Whether topics should accept this transaction's messages. */
  isOpen(txn: TxnId): boolean;
  metadata(txn: TxnId):
    | {
        readonly id: string;
        readonly status: TransactionStatus;
        readonly openTimestamp: number;
        readonly timeoutAt: number;
        readonly owner: string | undefined;
        readonly partitions: readonly string[];
        readonly subscriptions: readonly { readonly topic: string; readonly subscription: string }[];
      }
    | undefined;
  close(): void;
}

/** Decouples the coordinator from topics so that it can be tested in isolation. */
export interface TransactionParticipants {
  endOnTopic(topic: TopicName, txn: TxnId, action: "commit" | "abort"): Promise<void>;
  endOnSubscription(topic: TopicName, subscription: string, txn: TxnId, action: "commit" | "abort"): Promise<void>;
}
