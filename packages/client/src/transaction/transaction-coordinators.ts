import { setMaxListeners } from "node:events";
import { type CommandBodies, TopicName, TxnAction } from "@pulsewire/protocol";
import type { ResponseBody } from "../connection/request-types.ts";
import type { ClientContext } from "../core/client-context.ts";
import { AlreadyClosedError, PulsarError, UnknownServerError } from "../errors.ts";
import { retry } from "../session/retry.ts";
import { anySignal } from "../util/any-signal.ts";
import {
  type CoordinatorRequest,
  TransactionCoordinator,
  transactionsDisabledError,
} from "./transaction-coordinator.ts";
import type { TxnIdBits } from "./transaction-id.ts";

export type CoordinatorsContext = Pick<
  ClientContext,
  "connector" | "lookup" | "clock" | "random" | "backoff" | "operationTimeoutMs"
>;

/** The broker that owns partition N of this topic hosts coordinator N. */
const COORDINATORS_TOPIC = "persistent://pulsar/system/transaction_coordinator_assign";

/**
 * Assigns new transactions to a cluster's coordinators round-robin and routes later requests to the owner. Transient
 * errors are retried until the operation timeout. That is safe: a duplicate NEW_TXN only leaves a transaction that
 * times out, and the other requests are idempotent.
 */
export class TransactionCoordinators {
  readonly #context: CoordinatorsContext;
  readonly #coordinators: Map<number, TransactionCoordinator> = new Map();
  readonly #closing: AbortController = new AbortController();
  /** The number of coordinators, fetched lazily. Cleared on failure in case the cluster changed. */
  #count: number | undefined;
  #next: number | undefined;

  constructor(context: CoordinatorsContext) {
    this.#context = context;
    // Each in-flight request adds a listener, so Node's leak warning would be a false alarm.
    setMaxListeners(0, this.#closing.signal);
  }

  /** Opens a transaction. Rejects with NotAllowedError if the broker has transactions disabled. */
  async open(timeoutMs: number, callSignal: AbortSignal): Promise<TxnIdBits> {
    const signal = anySignal(this.#closing.signal, callSignal);
    try {
      const response = await this.#retry(signal, async (remainingMs) => {
        const tcId = await this.#nextId(signal);
        // The field is in milliseconds, despite its name.
        const body = { tcId, txnTtlSeconds: timeoutMs };
        return this.#coordinator(tcId).request("NEW_TXN", body, { timeoutMs: remainingMs, signal });
      });
      const { txnidLeastBits, txnidMostBits } = response;
      if (txnidLeastBits === undefined || txnidMostBits === undefined) {
        throw new UnknownServerError("the coordinator returned no transaction id");
      }
      return { txnidLeastBits, txnidMostBits };
    } catch (error) {
      this.#count = undefined;
      throw error;
    }
  }

  /** Registers a topic or partition that the transaction publishes to. */
  async addTopic(txn: TxnIdBits, topic: string): Promise<void> {
    await this.#request(txn, "ADD_PARTITION_TO_TXN", { ...txn, partitions: [topic] });
  }

  /** Registers a subscription that the transaction acknowledges on. */
  async addSubscription(txn: TxnIdBits, topic: string, subscription: string): Promise<void> {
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

  /** Rejects all pending and future requests. */
  close(error: PulsarError = new AlreadyClosedError("the client is closed")): void {
    this.#closing.abort(error);
  }

  #request<T extends CoordinatorRequest>(
    txn: TxnIdBits,
    type: T,
    body: Omit<CommandBodies[T], "requestId">,
    onUncertain: () => void = () => {},
  ): Promise<ResponseBody<T>> {
    const { signal } = this.#closing;
    const coordinator = this.#coordinator(Number(txn.txnidMostBits));
    return this.#retry(signal, async (timeoutMs) => {
      try {
        return await coordinator.request(type, body, { timeoutMs, signal });
      } catch (error) {
        if (PulsarError.isPulsarError(error) && error.retryable) onUncertain();
        throw error;
      }
    });
  }

  /**
   * Retries until the operation timeout. Delays are capped at `unreachableMaxMs` to recover quickly after a restart.
   */
  #retry<R>(signal: AbortSignal, attempt: (remainingMs: number) => Promise<R>): Promise<R> {
    const { clock, random, backoff, operationTimeoutMs: timeoutMs } = this.#context;
    const deadline = clock.monotonicNow() + timeoutMs;
    const delays = { ...backoff, maxMs: Math.min(backoff.maxMs, backoff.unreachableMaxMs) };
    return retry(() => attempt(Math.max(1, deadline - clock.monotonicNow())), {
      timeoutMs,
      backoff: delays,
      clock,
      random,
      signal,
    });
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
    return count;
  }

  #coordinator(id: number): TransactionCoordinator {
    let coordinator = this.#coordinators.get(id);
    if (coordinator === undefined) {
      const topic = TopicName.parse(COORDINATORS_TOPIC).partition(id).toString();
      coordinator = new TransactionCoordinator({ id, topic, context: this.#context, closing: this.#closing.signal });
      this.#coordinators.set(id, coordinator);
    }
    return coordinator;
  }
}
