import { setMaxListeners } from "node:events";
import { type CommandBodies, TopicName, TxnAction } from "@pulsewire/protocol";
import type { ClientContext } from "../client-context.ts";
import type { ResponseBody } from "../connection/request-types.ts";
import { AlreadyClosedError, PulsarError, UnknownServerError } from "../errors.ts";
import { retry } from "../session/retry.ts";
import { anySignal } from "../util/any-signal.ts";
import { type CoordinatorRequest, TransactionCoordinator, transactionsAreOff } from "./transaction-coordinator.ts";
import type { TxnIdBits } from "./transaction-id.ts";

/** What coordinators are found and reached with. */
export type CoordinatorsContext = Pick<
  ClientContext,
  "connector" | "lookup" | "clock" | "random" | "backoff" | "operationTimeoutMs"
>;

/** Its partitions are the coordinators of a cluster: the broker of a partition has the coordinator of that number. */
const COORDINATORS_TOPIC = "persistent://pulsar/system/transaction_coordinator_assign";

/**
 * The transaction coordinators of a cluster. New transactions go to them in turn; everything else to the one that has the
 * transaction. Requests are repeated until the operation timeout while what hinders them may pass: opening twice leaves a
 * transaction that times out, and naming a topic, a subscription or the end twice is like naming it once.
 */
export class TransactionCoordinators {
  readonly #context: CoordinatorsContext;
  readonly #coordinators: Map<number, TransactionCoordinator> = new Map();
  readonly #closing: AbortController = new AbortController();
  /** How many there are; undefined until somebody asks, and after a failure, as the client may be at another cluster. */
  #count: number | undefined;
  #next: number | undefined;

  constructor(context: CoordinatorsContext) {
    this.#context = context;
    // As many listeners as there are questions under way: no sign of a leak.
    setMaxListeners(0, this.#closing.signal);
  }

  /** Opens a transaction. Rejects with NotAllowedError where the broker has transactions turned off. */
  async open(timeoutMs: number, callSignal: AbortSignal): Promise<TxnIdBits> {
    const signal = anySignal(this.#closing.signal, callSignal);
    try {
      const answer = await this.#retry(signal, async (remainingMs) => {
        const tcId = await this.#nextId(signal);
        // In milliseconds, whatever the field's name says.
        const body = { tcId, txnTtlSeconds: timeoutMs };
        return this.#coordinator(tcId).request("NEW_TXN", body, { timeoutMs: remainingMs, signal });
      });
      const { txnidLeastBits, txnidMostBits } = answer;
      if (txnidLeastBits === undefined || txnidMostBits === undefined) {
        throw new UnknownServerError("the coordinator gave the transaction no id");
      }
      return { txnidLeastBits, txnidMostBits };
    } catch (error) {
      this.#count = undefined;
      throw error;
    }
  }

  /** Says that messages in a transaction go to a topic or partition. */
  async addTopic(txn: TxnIdBits, topic: string): Promise<void> {
    await this.#ask(txn, "ADD_PARTITION_TO_TXN", { ...txn, partitions: [topic] });
  }

  /** Says that acknowledgements in a transaction are on a subscription. */
  async addSubscription(txn: TxnIdBits, topic: string, subscription: string): Promise<void> {
    await this.#ask(txn, "ADD_SUBSCRIPTION_TO_TXN", { ...txn, subscription: [{ topic, subscription }] });
  }

  /**
   * Ends a transaction everywhere.
   *
   * @param onUncertain called when an attempt got no answer that says whether it counts
   */
  async end(txn: TxnIdBits, action: keyof typeof TxnAction, onUncertain: () => void): Promise<void> {
    await this.#ask(txn, "END_TXN", { ...txn, txnAction: TxnAction[action] }, onUncertain);
  }

  /** Gives up everything that is being asked. Nothing can be asked afterwards. */
  close(error: PulsarError = new AlreadyClosedError("the client is closed")): void {
    this.#closing.abort(error);
  }

  #ask<T extends CoordinatorRequest>(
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

  /** Tries until the operation timeout, and no more seldom than unreachable brokers are tried: a restart takes a while. */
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
    if (count === 0) throw transactionsAreOff(cause);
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
