import { setTimeout } from "node:timers/promises";
import { type CommandEndTxnResponse, type Int64, ServerError, serverErrorName, TxnAction } from "@pulsewire/protocol";
import { lookUp } from "./look-up.ts";
import type { RawClient } from "./raw-client.ts";

const coordinator = "persistent://pulsar/system/transaction_coordinator_assign-partition-0";

/** How long a broker may take to open the coordinator. */
const coordinatorTimeoutMs = 60_000;

/**
 * Errors returned while the coordinator is unavailable: the broker doesn't own the partition yet, or cannot recover the
 * transaction log yet. Apache Pulsar hits the latter right after a kill and restart, and has no specific error code for
 * it.
 */
const retryableErrors: ReadonlySet<number> = new Set([ServerError.UnknownError, ServerError.ServiceNotReady]);

/** The two halves of a transaction id, as used in commands and metadata. */
export interface TxnIdBits {
  readonly txnidLeastBits: Int64;
  readonly txnidMostBits: Int64;
}

/** A transaction on a raw connection. */
export class RawTransaction {
  readonly client: RawClient;
  readonly id: TxnIdBits;

  constructor(client: RawClient, id: TxnIdBits) {
    this.client = client;
    this.id = id;
  }

  /** Registers topics that the transaction writes to. */
  async addTopics(...partitions: readonly string[]): Promise<void> {
    const { error } = await this.client.ask(
      "ADD_PARTITION_TO_TXN",
      { ...this.id, partitions },
      "ADD_PARTITION_TO_TXN_RESPONSE",
    );
    if (error !== undefined) throw new Error(`failed to add the topic to the transaction: ${error}`);
  }

  /** Registers a subscription that the transaction acknowledges on. */
  async addSubscription(topic: string, subscription = "s"): Promise<void> {
    const { error } = await this.client.ask(
      "ADD_SUBSCRIPTION_TO_TXN",
      { ...this.id, subscription: [{ topic, subscription }] },
      "ADD_SUBSCRIPTION_TO_TXN_RESPONSE",
    );
    if (error !== undefined) throw new Error(`failed to add the subscription to the transaction: ${error}`);
  }

  async commit(): Promise<CommandEndTxnResponse> {
    return await this.#end(TxnAction.COMMIT);
  }

  async abort(): Promise<CommandEndTxnResponse> {
    return await this.#end(TxnAction.ABORT);
  }

  async #end(txnAction: number): Promise<CommandEndTxnResponse> {
    return await this.client.ask("END_TXN", { ...this.id, txnAction }, "END_TXN_RESPONSE");
  }
}

/** Connects to the transaction coordinator, retrying until it is available. */
export async function connectCoordinator(client: RawClient): Promise<void> {
  const end = performance.now() + coordinatorTimeoutMs;
  for (;;) {
    await lookUp(client, coordinator);
    const answer = await client.ask("TC_CLIENT_CONNECT_REQUEST", { tcId: 0 }, "TC_CLIENT_CONNECT_RESPONSE");
    const { error, message = "" } = answer;
    if (error === undefined) return;
    if (!retryableErrors.has(error) || performance.now() > end) {
      throw new Error(`the transaction coordinator is unavailable: ${serverErrorName(error)}: ${message}`);
    }
    await setTimeout(100);
  }
}

export async function openTransaction(client: RawClient, ttlMs = 60_000): Promise<RawTransaction> {
  await connectCoordinator(client);
  const opened = await client.ask("NEW_TXN", { txnTtlSeconds: ttlMs, tcId: 0 }, "NEW_TXN_RESPONSE");
  const { txnidLeastBits, txnidMostBits } = opened;
  if (txnidLeastBits === undefined || txnidMostBits === undefined) {
    throw new Error(`failed to open a transaction: ${opened.message ?? ""}`);
  }
  return new RawTransaction(client, { txnidLeastBits, txnidMostBits });
}
