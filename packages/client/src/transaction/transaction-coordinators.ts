import { setMaxListeners } from "node:events";
import { type CommandBodies, TopicName, TxnAction } from "@pulsewire/protocol";
import { anySignal, isSegment, waitFor } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import { supports } from "../connection/protocol-support.ts";
import type { ResponseBody } from "../connection/request-types.ts";
import type { ClientContext } from "../core/client-context.ts";
import { AlreadyClosedError, NotAllowedError, PulsarError, TimeoutError, UnknownServerError } from "../errors.ts";
import { withMissingGrant } from "../faults/missing-grant.ts";
import { retry } from "../session/retry.ts";
import { hasCode } from "../util/has-code.ts";
import { countScalableCoordinators } from "./coordinator-count.ts";
import type { TxnIdBits } from "./transaction-id.ts";

type CoordinatorRequest = "NEW_TXN" | "ADD_PARTITION_TO_TXN" | "ADD_SUBSCRIPTION_TO_TXN" | "END_TXN";

/** The broker that owns partition N of this topic hosts coordinator N. */
const COORDINATORS_TOPIC = "persistent://pulsar/system/transaction_coordinator_assign";

/**
 * Assigns new transactions to a cluster's coordinators round-robin and routes later requests to the owner. Transient
 * errors are retried until the operation timeout. That is safe: a duplicate NEW_TXN only leaves a transaction that
 * times out, and the other requests are idempotent.
 *
 * A coordinator is looked up on its first request, and again after a disconnect or an error that suggests it moved. Its
 * connection is not held open, because transactions outlive connections.
 */
export class TransactionCoordinators {
  readonly #context: ClientContext;
  /** Added to every request. */
  readonly #flag: { readonly scalable: true } | undefined;
  /** By coordinator id. */
  readonly #connections = new Map<number, Connection>();
  readonly #connecting = new Map<number, Promise<Connection>>();
  readonly #closing: AbortController = new AbortController();
  /** The number of coordinators, fetched lazily. Cleared on failure in case the cluster changed. */
  #count: number | undefined;
  #next: number | undefined;

  /** @param isScalable whether to address the coordinators for scalable topics */
  constructor(context: ClientContext, isScalable = false) {
    this.#context = context;
    this.#flag = isScalable ? { scalable: true } : undefined;
    // Each in-flight request adds a listener, so Node's leak warning would be a false alarm.
    setMaxListeners(0, this.#closing.signal);
  }

  /**
   * Opens a transaction. Rejects with NotAllowedError if the broker has transactions disabled.
   *
   * @param onRequest called just before each NEW_TXN request
   */
  async open(timeoutMs: number, callSignal: AbortSignal, onRequest?: () => void): Promise<TxnIdBits> {
    const signal = anySignal(this.#closing.signal, callSignal);
    try {
      const response = await this.#retry(signal, async (deadlineMs) => {
        const tcId = await this.#waitFor(this.#nextId(signal), deadlineMs, signal);
        // The field is in milliseconds, despite its name.
        const body = { tcId, txnTtlSeconds: timeoutMs };
        return this.#send(tcId, "NEW_TXN", body, deadlineMs, signal, onRequest);
      });
      const { txnidLeastBits, txnidMostBits } = response;
      if (txnidLeastBits === undefined || txnidMostBits === undefined) {
        throw new UnknownServerError("the coordinator returned no transaction id");
      }
      return { txnidLeastBits, txnidMostBits };
    } catch (error) {
      this.#count = undefined;
      throw withMissingGrant(
        error,
        '"produce" on the namespace pulsar/system, where transactions look up their coordinator',
      );
    }
  }

  /** Registers a topic or partition that the transaction publishes to. */
  async addTopic(txn: TxnIdBits, topic: string): Promise<void> {
    this.#requireSameKind(topic);
    await this.#request(txn, "ADD_PARTITION_TO_TXN", { ...txn, partitions: [topic] });
  }

  /** Registers a subscription that the transaction acknowledges on. */
  async addSubscription(txn: TxnIdBits, topic: string, subscription: string): Promise<void> {
    this.#requireSameKind(topic);
    await this.#request(txn, "ADD_SUBSCRIPTION_TO_TXN", { ...txn, subscription: [{ topic, subscription }] });
  }

  /**
   * Commits or aborts a transaction.
   *
   * @param onUncertain called when an attempt ends with an unknown outcome
   */
  async end(txn: TxnIdBits, action: keyof typeof TxnAction, onUncertain: () => void): Promise<void> {
    await this.#request(txn, "END_TXN", { ...txn, txnAction: TxnAction[action] }, onUncertain);
  }

  /** Aborted by {@link close}. */
  get closed(): AbortSignal {
    return this.#closing.signal;
  }

  /** Rejects all pending and future requests. */
  close(error: PulsarError = new AlreadyClosedError("the client is closed")): void {
    this.#closing.abort(error);
  }

  /** The broker does not check this, and the topic would never learn how the transaction ended. */
  #requireSameKind(topic: string): void {
    const needsScalable = isSegment(topic);
    if (needsScalable === (this.#flag !== undefined)) return;
    const kind = needsScalable ? "a segment of a scalable topic" : "a classic topic";
    const message = `${topic} is ${kind}, so its transaction must be opened with scalable: ${needsScalable}`;
    throw new NotAllowedError(message, { topic });
  }

  #request<T extends CoordinatorRequest>(
    txn: TxnIdBits,
    type: T,
    body: Omit<CommandBodies[T], "requestId">,
    onUncertain: () => void = () => {},
  ): Promise<ResponseBody<T>> {
    const { signal } = this.#closing;
    return this.#retry(signal, async (deadlineMs) => {
      let isSent = false;
      try {
        return await this.#send(Number(txn.txnidMostBits), type, body, deadlineMs, signal, () => {
          isSent = true;
        });
      } catch (error) {
        // A coordinator can also report an error after it has decided, e.g. if a topic fails.
        if (isSent && (signal.aborted || !isGone(error))) onUncertain();
        throw error;
      }
    });
  }

  /**
   * Retries until the operation timeout. Delays are capped at `unreachableMaxMs` to recover quickly after a restart.
   */
  #retry<R>(signal: AbortSignal, attempt: (deadlineMs: number) => Promise<R>): Promise<R> {
    const { clock, random, backoff, operationTimeoutMs: timeoutMs } = this.#context;
    const deadlineMs = clock.monotonicNow() + timeoutMs;
    const delays = { ...backoff, maxMs: Math.min(backoff.maxMs, backoff.unreachableMaxMs) };
    return retry(() => attempt(deadlineMs), {
      timeoutMs,
      backoff: delays,
      clock,
      random,
      signal,
      awaitsAttempts: true,
    });
  }

  /** Lookups and connections have timeouts of their own, which would add up. */
  #waitFor<R>(promise: Promise<R>, deadlineMs: number, signal: AbortSignal): Promise<R> {
    const { clock, operationTimeoutMs } = this.#context;
    const onTimeout = (): TimeoutError =>
      new TimeoutError(`timed out after ${operationTimeoutMs} ms waiting for a transaction coordinator`);
    return waitFor(promise, { signal, clock, timeoutMs: this.#remainingMs(deadlineMs), onTimeout });
  }

  #remainingMs(deadlineMs: number): number {
    return Math.max(1, deadlineMs - this.#context.clock.monotonicNow());
  }

  async #nextId(signal: AbortSignal): Promise<number> {
    this.#count ??= await this.#countAll(signal);
    this.#next ??= Math.floor(this.#context.random() * this.#count);
    const id = this.#next % this.#count;
    this.#next = id + 1;
    return id;
  }

  async #countAll(signal: AbortSignal): Promise<number> {
    let count = 0;
    let cause: PulsarError | undefined;
    try {
      count = await this.#context.lookup.partitions(COORDINATORS_TOPIC, { signal, autoCreate: false });
    } catch (error) {
      if (!PulsarError.isPulsarError(error) || error.code !== "TOPIC_NOT_FOUND") throw error;
      cause = error;
    }
    if (count === 0) throw transactionsDisabledError(cause);
    if (this.#flag === undefined) return count;
    // They are reached like the classic ones, which works through proxies and listeners, but their number may differ.
    const connection = await this.#context.connector.connect(coordinatorTopic(0), { signal });
    return countScalableCoordinators(connection, this.#context, signal);
  }

  /** Sends one request. The caller retries transient errors. */
  async #send<T extends CoordinatorRequest>(
    tcId: number,
    type: T,
    body: Omit<CommandBodies[T], "requestId">,
    deadlineMs: number,
    signal: AbortSignal,
    onRequest?: () => void,
  ): Promise<ResponseBody<T>> {
    const connection = await this.#waitFor(this.#connected(tcId), deadlineMs, signal);
    const timeoutMs = this.#remainingMs(deadlineMs);
    onRequest?.();
    try {
      return await connection.request(type, { ...body, ...this.#flag }, { timeoutMs, signal });
    } catch (error) {
      if (PulsarError.isPulsarError(error) && error.retryable && this.#connections.get(tcId) === connection) {
        this.#connections.delete(tcId);
      }
      throw error;
    }
  }

  #connected(tcId: number): Promise<Connection> {
    const connection = this.#connections.get(tcId);
    if (connection?.isOpen === true) return Promise.resolve(connection);
    const connecting = this.#connecting.get(tcId) ?? this.#connect(tcId).finally(() => this.#connecting.delete(tcId));
    this.#connecting.set(tcId, connecting);
    return connecting;
  }

  async #connect(tcId: number): Promise<Connection> {
    const { signal } = this.#closing;
    const connection = await this.#context.connector.connect(coordinatorTopic(tcId), { signal });
    if (supports(connection, "TC_CLIENT_CONNECT_REQUEST")) {
      try {
        await connection.request("TC_CLIENT_CONNECT_REQUEST", { tcId, ...this.#flag }, { signal });
      } catch (cause) {
        if (PulsarError.isPulsarError(cause) && cause.code === "NOT_ALLOWED") throw transactionsDisabledError(cause);
        throw cause;
      }
    }
    this.#connections.set(tcId, connection);
    return connection;
  }
}

/** Whether the coordinator has ended the transaction, or is about to. */
export function isGone(error: unknown): boolean {
  return hasCode(error, "TRANSACTION_NOT_FOUND") || hasCode(error, "TRANSACTION_INVALID_STATUS");
}

function coordinatorTopic(tcId: number): string {
  return TopicName.parse(COORDINATORS_TOPIC).partition(tcId).toString();
}

function transactionsDisabledError(cause?: PulsarError): NotAllowedError {
  const message = "transactions are disabled on the broker: set transactionCoordinatorEnabled";
  return new NotAllowedError(message, { cause, serverError: cause?.serverError });
}
