import { ok } from "node:assert/strict";
import { PulsarError } from "@pulsewire/client";
import { Aborted } from "./calls.ts";
import type { Ledger } from "./ledger.ts";
import type { Tracked } from "./model.ts";
import { MAX_MESSAGE_BYTES, NO_TIMEOUT_MS, type Program } from "./program.ts";
import { UserCodeError } from "./user-code.ts";

/** An upper bound on a message's metadata, including its encrypted data key. */
const METADATA_BYTES = 1024;

export type Closing = "producer" | "client" | undefined;

export const codeOf = (error: unknown): string | undefined =>
  PulsarError.isPulsarError(error) ? error.code : undefined;

/** Says which calls may reject. Its methods throw if nothing explains a rejection. */
export class Failures {
  readonly #program: Program;
  readonly #ledger: Ledger;
  #isDisrupted: boolean;
  #hadClose = false;
  #mayFailTransactions = false;

  constructor(program: Program, ledger: Ledger) {
    const { sendTimeoutMs, operationTimeoutMs, transactionTimeoutMs } = program.client;
    this.#program = program;
    this.#ledger = ledger;
    const hasShortTimeouts = sendTimeoutMs > 0 || Math.min(operationTimeoutMs, transactionTimeoutMs) < NO_TIMEOUT_MS;
    // On real time, a loaded machine is enough to reach a short timeout.
    this.#isDisrupted = hasShortTimeouts && program.broker !== "simulated";
  }

  get isDisrupted(): boolean {
    return this.#isDisrupted;
  }

  /** From now on, any call may reject with a PulsarError. */
  disrupted(): void {
    this.#isDisrupted = true;
  }

  disconnected(): void {
    this.#mayFailTransactions = true;
  }

  layoutChanging(): void {
    this.#mayFailTransactions = true;
  }

  closing(): void {
    this.#hadClose = true;
  }

  ofCall(name: string, error: unknown): void {
    const code = codeOf(error);
    const isOwn = error instanceof Aborted || error instanceof UserCodeError;
    const errorAfterFault = code !== undefined && this.#isDisrupted;
    const isExpected = isOwn || (this.#hadClose && code === "ALREADY_CLOSED");
    ok(this.#ledger.passes({}, isExpected, { errorAfterFault }), `${name} failed: ${String(error)}`);
  }

  /** If the response is lost, the coordinator has forgotten the transaction by the time the client asks again. */
  ofTransactionEnd(error: unknown): void {
    const isUnknown = ["TRANSACTION_NOT_FOUND", "TRANSACTION_INVALID_STATUS"].includes(codeOf(error) ?? "");
    const commitOutcomeUnknown = isUnknown && this.#mayFailTransactions;
    if (!this.#ledger.passes({}, false, { commitOutcomeUnknown })) this.ofCall("ending a transaction", error);
  }

  /** Returns "rejected" if the error rules out that the message is stored. */
  ofSend(
    { n, spec, producer, transaction }: Tracked,
    error: unknown,
    closing: Closing,
  ): "rejected" | "timedOut" | "unknown" {
    const { memoryLimitBytes } = this.#program.client;
    const code = codeOf(error);
    const shrinks = spec.isCompressible && producer.compression !== "NONE";
    const mustFit = producer.chunking !== "off" || shrinks || spec.bytes + METADATA_BYTES < MAX_MESSAGE_BYTES;
    if (code === "MESSAGE_TOO_BIG" && !mustFit) return "rejected";
    if (code === "PRODUCER_QUEUE_IS_FULL" && !producer.blocks && producer.maxPending > 0) return "rejected";
    if (code === "MEMORY_BUFFER_IS_FULL" && !producer.blocks && memoryLimitBytes > 0) return "rejected";
    if (code === "SCHEMA_SERIALIZATION" && (error as Error).cause instanceof UserCodeError) return "rejected";
    // A closing client still accepts sends while it waits for its listeners.
    if (code === "ALREADY_CLOSED" && closing !== undefined) return closing === "producer" ? "rejected" : "unknown";
    if (error instanceof Aborted) return error.wasEarly ? "rejected" : "unknown";
    // The simulated compression thread is slow enough for its queue to outlast the send timeout.
    if (code === "TIMEOUT" && this.#program.client.hasLargeMessages) this.disrupted();
    const isAbandoned =
      transaction !== undefined &&
      (transaction.state === "aborted" || this.#mayFailTransactions || Date.now() >= transaction.expiry.earliestMs);
    // A close that drains is no reason to fail a send.
    const isExplained = this.#ledger.passes({ n }, isAbandoned, { errorAfterFault: this.#isDisrupted });
    ok(code !== undefined && isExplained, `sending #${n} failed: ${String(error)}`);
    return code === "TIMEOUT" ? "timedOut" : "unknown";
  }
}
