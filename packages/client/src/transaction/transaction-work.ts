import { InvalidConfigurationError, type PulsarError } from "../errors.ts";
import type { Transaction } from "./transaction.ts";
import type { TxnIdBits } from "./transaction-id.ts";

/** A producer or consumer that has done something in a transaction. None of these may throw. */
export interface TransactionParticipant {
  /** It is about to be committed: what is collected for it is to go out now. */
  flush?(): void;
  /** Drops unsent work, since there will be no commit. With `resends`, messages that lack a receipt are still resent. */
  giveUp?(error: PulsarError, resends: boolean): void;
  /** It is undone everywhere. */
  onAborted?(): void;
}

/** A transaction as producers and consumers know it. */
export interface TransactionWork {
  readonly bits: TxnIdBits;
  /** Why nothing can be done in it any more; undefined while it is open. */
  readonly refusal: PulsarError | undefined;
  /** Whether what is acknowledged in it may count and the brokers have not settled that: it is open or being committed. */
  readonly isPending: boolean;
  /** Makes whoever works in it known, once for each owner. */
  join(owner: object, create: () => TransactionParticipant): void;
  /** Tells the coordinator that messages of the topic or partition are to come. Undefined when it knows already. */
  enlistTopic(topic: string): Promise<void> | undefined;
  /** Tells the coordinator that acknowledgements on a subscription are to come. Undefined when it knows already. */
  enlistSubscription(topic: string, subscription: string): Promise<void> | undefined;
  /** Has the commit wait for something, and fail with it. */
  track(operation: Promise<unknown>): void;
}

// A registered symbol, so that the ES module and the CommonJS copy of the package take one another's transactions.
const BRAND = Symbol.for("pulsewire.Transaction");

/** Has the objects of a class count as transactions. */
export function brandTransactions(prototype: TransactionWork): void {
  Object.defineProperty(prototype, BRAND, { value: true });
}

/** The inner side of a transaction that the application has passed. @throws InvalidConfigurationError for what is none */
export function workOf(transaction: Transaction, subject: string): TransactionWork {
  if (isWork(transaction)) return transaction;
  const given = transaction === null ? "null" : `a value of type ${typeof transaction}`;
  const expected = "a transaction made by newTransaction()";
  throw new InvalidConfigurationError(subject, [{ option: "transaction", given, expected }]);
}

/** The rejection of a call that has failed before it began. Its transaction, if it has one, cannot be committed then. */
export function refused(error: unknown, transaction: Transaction | undefined): Promise<never> {
  const rejection = Promise.reject<never>(error as Error);
  if (transaction !== undefined && isWork(transaction)) transaction.track(rejection);
  return rejection;
}

function isWork(transaction: Transaction): transaction is Transaction & TransactionWork {
  return typeof transaction === "object" && transaction !== null && BRAND in transaction;
}
