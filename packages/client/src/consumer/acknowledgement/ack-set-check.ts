import type { MessageIdData } from "@pulsewire/protocol";
import { domainOf, pendingAckLogsOf, warnOnce } from "@pulsewire/protocol/internal";
import type { Connection } from "../../connection/connection.ts";
import { AuthorizationError, PulsarError } from "../../errors.ts";
import { retry } from "../../session/retry.ts";
import type { PartitionContext } from "../partition-context.ts";
import { BatchIndexCheck, PAUSE_MS, RETRY_MS, TIMEOUT_MS } from "./batch-index-check.ts";

/** Whether the messages that an `ack_set` leaves out count as acknowledged, are only skipped, or are delivered again. */
export type AckSetUse = "merge" | "skip" | "repeat";

/** The releases whose name for the log is known. With another name, the log would always seem to be missing. */
const KNOWN_BROKERS = /^Pulsar Server\s*(3|4|5\.0)\./;

const DENIED =
  "handled batches may be redelivered after a topic unload, unless the broker has " +
  "acknowledgmentAtBatchIndexLevelEnabled=true: set that, or grant the role consume on the namespace";

/**
 * Checks whether the acknowledgements in a broker's `ack_set` are final.
 *
 * With transactions on and batch index acknowledgement off, a broker delivers only the rest of a batch, but keeps the
 * entry until a consumer acknowledges all of it. Doing so loses messages if the `ack_set` includes acknowledgements of a
 * transaction that later aborts, and the set does not say. But the broker creates a subscription's pending
 * acknowledgement log before it accepts the first of those. If there is no log, every set received so far is final.
 *
 * Otherwise a worker handles the whole batch again, so that it can acknowledge all of it. A batch left in the backlog
 * would be replayed at the next unload, after newer updates.
 */
export class AckSetCheck {
  /** The number of checks started. A check covers only the frames that arrived before it. */
  started = 0;
  readonly batchIndexes: BatchIndexCheck;
  readonly #partition: PartitionContext<unknown>;
  #lastPassed = 0;
  #pausedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(partition: PartitionContext<unknown>) {
    this.#partition = partition;
    this.batchIndexes = new BatchIndexCheck(partition);
  }

  /**
   * Returns how to use a frame's set, or a promise after which to ask again.
   *
   * @param checksBefore {@link started} when the frame arrived, or later
   */
  useOf(batch: MessageIdData, checksBefore: number): AckSetUse | Promise<void> {
    const isFinal = this.#isFinal(checksBefore);
    if (isFinal !== false) return isFinal === true ? "merge" : isFinal;
    if (!this.#mayRepeat) return "skip";
    const setting = this.batchIndexes.settingFor(batch);
    if (typeof setting !== "string") return setting;
    return setting === "off" ? "repeat" : "skip";
  }

  get #mayRepeat(): boolean {
    return this.#partition.taker?.mayUseTransactions === false;
  }

  #isFinal(checksBefore: number): boolean | Promise<void> {
    if (this.#lastPassed > checksBefore) return true;
    const { connection, clock, isDurable, options } = this.#partition;
    const canCheck =
      isDurable &&
      domainOf(options.topic) === "persistent" &&
      connection?.isOpen === true &&
      connection.features.supportsGetPartitionedMetadataWithoutAutoCreation === true &&
      KNOWN_BROKERS.test(connection.serverVersion ?? "");
    return canCheck && clock.monotonicNow() >= this.#pausedUntilMs && this.#check(connection);
  }

  async #check(connection: Connection): Promise<void> {
    const { clock, options, subscriptionName } = this.#partition;
    const number = ++this.started;
    const names = pendingAckLogsOf(options.topic, subscriptionName.current);
    const missing = await Promise.all(names.map((name) => this.#isMissing(connection, name)));
    if (!missing.includes(false)) this.#lastPassed = Math.max(this.#lastPassed, number);
    else if (connection.isOpen) this.#pausedUntilMs = clock.monotonicNow() + PAUSE_MS;
  }

  /** Asks the topic's owner, because another broker's cache may be out of date. */
  async #isMissing(connection: Connection, topic: string): Promise<boolean> {
    const { signal, context } = this.#partition;
    try {
      const body = { topic, metadataAutoCreationEnabled: false };
      const ask = async (): Promise<unknown> =>
        connection.isOpen && connection.request("PARTITIONED_METADATA", body, { topic, signal, timeoutMs: TIMEOUT_MS });
      await retry(ask, { ...context, signal, timeoutMs: RETRY_MS });
    } catch (error) {
      const code = PulsarError.isPulsarError(error) ? error.code : undefined;
      if (code === "TOPIC_NOT_FOUND" || code === "INVALID_TOPIC_NAME") return true;
      if (error instanceof AuthorizationError && !this.#mayRepeat)
        warnOnce(context.logger, "PULSEWIRE_BATCH_CHECK_DENIED", DENIED, { topic });
      context.logger.debug("failed to look up the pending acknowledgement log", { topic, code });
    }
    return false;
  }
}
