import type { TransactionId } from "./transaction-id.ts";

/**
 * What has become of a transaction, in the Java client's words. `ERROR`: the coordinator does not know it any more, and how it
 * ended is not known here. `TIME_OUT` includes a transaction left behind when the client switched to another cluster.
 */
export type TransactionState = "OPEN" | "COMMITTING" | "ABORTING" | "COMMITTED" | "ABORTED" | "ERROR" | "TIME_OUT";

/** How a transaction is opened. */
export interface TransactionOptions {
  /**
   * Milliseconds after which the broker aborts the transaction unless {@link Transaction.commit} has been called. Default
   * 60 000, at least 1.
   */
  readonly timeoutMs?: number | undefined;
}

/**
 * Messages and acknowledgements that count together or not at all, on any number of topics: what `send()` and `acknowledge()`
 * are given the transaction for. Nobody sees the messages, and the acknowledgements do not count, before it is committed.
 */
export interface Transaction extends AsyncDisposable {
  /** Its name in the cluster. */
  readonly id: TransactionId;
  readonly state: TransactionState;

  /**
   * Waits for what was sent and acknowledged in the transaction, then makes all of it count; resolves when the coordinator has
   * told every topic and subscription.
   *
   * Rejects with TransactionHasOperationFailedError when something in it had failed, TransactionNotFoundError or
   * InvalidTransactionStatusError when it had timed out: then all of it is undone. With any other error (TimeoutError,
   * NotConnectedError, ...) the coordinator could not be asked, and the call may be repeated.
   */
  commit(): Promise<void>;

  /**
   * Undoes the transaction: its messages are never delivered, and what was acknowledged in it comes again, at once. Resolves also
   * when the broker had aborted it before. Rejects with InvalidTransactionStatusError once it is or may be committed, or with
   * the error of the coordinator, which aborts the transaction after its time in any case.
   */
  abort(): Promise<void>;
}
