import { ProtocolError, ServerError, TopicName } from "@pulsewire/protocol";
import { queueMicrotask } from "@pulsewire/protocol/internal";
import type { BrokerContext } from "../core/broker-context.ts";
import { ServerFailure } from "../server-failure.ts";
import type { Timer } from "../util/clock.ts";
import { TransactionFinisher, type TransactionParticipants } from "./transaction-finisher.ts";
import {
  deleteTransaction,
  putIdLimit,
  putTransaction,
  storedIdLimit,
  storedTransactions,
  subscriptionKey,
  type TransactionRecord,
  type TransactionStatus,
  type TransactionSubscription,
} from "./transaction-record.ts";
import { formatTxnId, type TxnId } from "./txn-id.ts";

/** Each partition of this topic represents a transaction coordinator. */
export const TRANSACTION_COORDINATOR_TOPIC: TopicName = TopicName.parse(
  "persistent://pulsar/system/transaction_coordinator_assign",
);

type TransactionCoordinatorCore = Pick<BrokerContext, "storage" | "clock" | "logger">;

/** Limits the state that clients can create in the coordinator. */
export interface TransactionLimits {
  /** Maximum active transactions. Default: 100,000. */
  readonly maxTransactions?: number;
  /** Maximum topics and subscriptions per transaction. Default: 10,000. */
  readonly maxParticipants?: number;
}

/** Ids are reserved in blocks so that a crash cannot cause one to be reused. */
const ID_BLOCK = 1000;

interface TransactionMetadata {
  readonly id: string;
  readonly status: TransactionStatus;
  readonly openTimestamp: number;
  readonly timeoutAt: number;
  readonly owner: string | undefined;
  readonly partitions: readonly string[];
  readonly subscriptions: readonly TransactionSubscription[];
}

interface Transaction {
  readonly record: TransactionRecord;
  timer: Timer | undefined;
  finisher: TransactionFinisher | undefined;
}

const DECISION: { readonly [action in "commit" | "abort"]: TransactionStatus } = {
  commit: "COMMITTING",
  abort: "ABORTING",
};

/** The broker's only transaction coordinator (id 0). With `dataDir`, outcomes survive a process restart. */
export class TransactionCoordinator {
  /** Number of coordinators: the partitions of `transaction_coordinator_assign`. */
  readonly count = 1;
  readonly #core: TransactionCoordinatorCore;
  readonly #participants: TransactionParticipants;
  readonly #maxTransactions: number;
  readonly #maxParticipants: number;
  readonly #transactions = new Map<string, Transaction>();
  #nextId: number;
  #idLimit: number;
  #isClosed = false;

  /**
   * Opens the coordinator from the metadata store. Decided transactions are completed, and open ones remain open until
   * they time out. At the transaction limit, NEW_TXN fails with ServiceNotReady, whereas Pulsar does not respond.
   */
  constructor(core: TransactionCoordinatorCore, participants: TransactionParticipants, limits: TransactionLimits = {}) {
    this.#core = core;
    this.#participants = participants;
    this.#maxTransactions = limits.maxTransactions ?? 100_000;
    this.#maxParticipants = limits.maxParticipants ?? 10_000;
    this.#nextId = this.#idLimit = storedIdLimit(core.storage.metadata);
    for (const record of storedTransactions(core.storage.metadata)) this.#resume(record);
  }

  /** @throws ServerFailure */
  open(timeoutMs: number, owner: string | undefined): TxnId {
    if (this.#isClosed || this.#transactions.size >= this.#maxTransactions) {
      throw new ServerFailure(ServerError.ServiceNotReady, "New txn op reach max active txn! tcId : 0");
    }
    const record: TransactionRecord = {
      leastBits: this.#takeId(),
      openTimestamp: this.#core.clock.now(),
      timeoutMs: Math.max(timeoutMs, 0),
      owner,
      status: "OPEN",
      partitions: new Set(),
      subscriptions: new Map(),
    };
    putTransaction(this.#core.storage.metadata, record);
    this.#add(record);
    return idOf(record);
  }

  /** @throws ServerFailure TransactionNotFound, InvalidTxnStatus */
  addPartitions(txn: TxnId, partitions: readonly string[]): void {
    const { record } = this.#requireOpen(txn);
    const added = partitions.filter((partition) => !record.partitions.has(partition));
    this.#checkParticipants(record, added);
    for (const partition of added) record.partitions.add(partition);
    if (added.length > 0) putTransaction(this.#core.storage.metadata, record);
  }

  /** @throws ServerFailure TransactionNotFound, InvalidTxnStatus */
  addSubscriptions(txn: TxnId, subscriptions: readonly TransactionSubscription[]): void {
    const { record } = this.#requireOpen(txn);
    const added = subscriptions.filter((member) => !record.subscriptions.has(subscriptionKey(member)));
    this.#checkParticipants(
      record,
      added.map(({ topic }) => topic),
    );
    for (const { topic, subscription } of added) {
      record.subscriptions.set(subscriptionKey({ topic, subscription }), { topic, subscription });
    }
    if (added.length > 0) putTransaction(this.#core.storage.metadata, record);
  }

  /** Commits or aborts on all participants. @throws ServerFailure TransactionNotFound, InvalidTxnStatus */
  async end(txn: TxnId, action: "commit" | "abort"): Promise<void> {
    const transaction = this.#require(txn);
    const { status } = transaction.record;
    const decision = DECISION[action];
    if (status !== "OPEN" && status !== decision) throw invalidStatus(txn, decision, status);
    const finisher = transaction.finisher ?? this.#decide(transaction, action);
    const finished = finisher.finished();
    finisher.run();
    await finished;
  }

  /** Whether topics should accept this transaction's messages. */
  isOpen(txn: TxnId): boolean {
    return this.#transactions.get(formatTxnId(txn))?.record.status === "OPEN";
  }

  metadata(txn: TxnId): TransactionMetadata | undefined {
    const record = this.#transactions.get(formatTxnId(txn))?.record;
    if (record === undefined) return undefined;
    return {
      id: formatTxnId(txn),
      status: record.status,
      openTimestamp: record.openTimestamp,
      timeoutAt: record.timeoutMs,
      owner: record.owner,
      partitions: [...record.partitions].sort(),
      subscriptions: [...record.subscriptions].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, member]) => member),
    };
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    for (const { timer, finisher } of this.#transactions.values()) {
      this.#core.clock.clearTimeout(timer);
      finisher?.close();
    }
    // Return the unused ids so that a clean shutdown leaves no gap.
    if (this.#nextId !== this.#idLimit) putIdLimit(this.#core.storage.metadata, this.#nextId);
  }

  #takeId(): number {
    // Reserve the next block early so that it is durable well before it is used.
    if (this.#nextId + ID_BLOCK / 2 >= this.#idLimit) {
      this.#idLimit = this.#nextId + ID_BLOCK;
      putIdLimit(this.#core.storage.metadata, this.#idLimit);
    }
    return this.#nextId++;
  }

  #resume(record: TransactionRecord): void {
    this.#nextId = this.#idLimit = Math.max(this.#idLimit, record.leastBits + 1);
    const transaction = this.#add(record);
    const action = record.status === "COMMITTING" ? "commit" : record.status === "ABORTING" ? "abort" : undefined;
    if (action === undefined) return;
    const finisher = this.#decide(transaction, action);
    // Defer, because the topics are not available until the core is fully constructed.
    queueMicrotask(() => finisher.run());
  }

  #add(record: TransactionRecord): Transaction {
    const transaction: Transaction = { record, timer: undefined, finisher: undefined };
    this.#transactions.set(formatTxnId(idOf(record)), transaction);
    if (record.status === "OPEN") this.#watch(transaction);
    return transaction;
  }

  /** Aborts the transaction when it times out. */
  #watch(transaction: Transaction): void {
    const { record } = transaction;
    const remainingMs = record.openTimestamp + record.timeoutMs - this.#core.clock.now();
    transaction.timer = this.#core.clock.setTimeout(
      () => {
        if (record.status !== "OPEN" || this.#isClosed) return;
        // The timer can fire early if the delay was clamped or the clock was set back.
        if (record.openTimestamp + record.timeoutMs > this.#core.clock.now()) this.#watch(transaction);
        else this.#decide(transaction, "abort").run();
      },
      Math.max(remainingMs, 0),
    );
  }

  #decide(transaction: Transaction, action: "commit" | "abort"): TransactionFinisher {
    const { record } = transaction;
    this.#core.clock.clearTimeout(transaction.timer);
    transaction.timer = undefined;
    if (record.status !== DECISION[action]) {
      record.status = DECISION[action];
      putTransaction(this.#core.storage.metadata, record);
    }
    const finisher = new TransactionFinisher(this.#core, this.#participants, record, action, () => {
      record.status = action === "commit" ? "COMMITTED" : "ABORTED";
      this.#transactions.delete(formatTxnId(idOf(record)));
      deleteTransaction(this.#core.storage.metadata, record.leastBits);
    });
    transaction.finisher = finisher;
    return finisher;
  }

  #require(txn: TxnId): Transaction {
    if (BigInt(txn.mostBits) !== 0n) {
      throw new ServerFailure(
        ServerError.TransactionCoordinatorNotFound,
        `Transaction coordinator with id ${txn.mostBits} not found!`,
      );
    }
    const transaction = this.#transactions.get(formatTxnId(txn));
    if (transaction === undefined) {
      throw new ServerFailure(
        ServerError.TransactionNotFound,
        `The transaction with this txdID \`${formatTxnId(txn)}\`not found `,
      );
    }
    if (this.#isClosed) throw new ServerFailure(ServerError.ServiceNotReady, "The transaction coordinator is closed");
    return transaction;
  }

  #requireOpen(txn: TxnId): Transaction {
    const transaction = this.#require(txn);
    if (transaction.record.status !== "OPEN") throw invalidStatus(txn, "OPEN", transaction.record.status);
    return transaction;
  }

  #checkParticipants(record: TransactionRecord, addedTopics: readonly string[]): void {
    if (record.partitions.size + record.subscriptions.size + addedTopics.length > this.#maxParticipants) {
      throw new ServerFailure(
        ServerError.TooManyRequests,
        `Txn \`${formatTxnId(idOf(record))}\` has more than ${this.#maxParticipants} topics and subscriptions`,
      );
    }
    for (const topic of addedTopics) requireTopicName(topic);
  }
}

function idOf({ leastBits }: TransactionRecord): TxnId {
  return { mostBits: 0, leastBits };
}

function invalidStatus(txn: TxnId, expected: TransactionStatus, actual: TransactionStatus): ServerFailure {
  return new ServerFailure(
    ServerError.InvalidTxnStatus,
    `Expect Txn \`${formatTxnId(txn)}\` to be in ${expected} status but it is in ${actual} status`,
  );
}

/** A transaction with an invalid topic name could never complete. */
function requireTopicName(topic: string): void {
  try {
    TopicName.parse(topic);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new ServerFailure(ServerError.InvalidTopicName, error.message);
  }
}
