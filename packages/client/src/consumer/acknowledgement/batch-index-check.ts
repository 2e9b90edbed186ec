import { AckType, compareInt64, type MessageIdData } from "@pulsewire/protocol";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import type { Connection } from "../../connection/connection.ts";
import { retry } from "../../session/retry.ts";
import type { PartitionContext } from "../partition-context.ts";
import { withSideSubscription } from "../subscription/side-subscription.ts";

/** Messages wait for a check, and giving up can strand their batch. So a check is retried, but not forever. */
export const TIMEOUT_MS = 5000;
export const RETRY_MS = 60_000;
export const PAUSE_MS = 60_000;

type Setting = "on" | "off" | "unknown";

/**
 * Finds out whether a broker has batch index acknowledgement on, which only its administrators can ask. The check
 * acknowledges an entry in two parts on a temporary subscription. If the setting is off, the cursor does not move.
 */
export class BatchIndexCheck {
  readonly #partition: PartitionContext<unknown>;
  #last: { readonly connection: Connection; readonly setting: Setting; readonly untilMs: number } | undefined;

  constructor(partition: PartitionContext<unknown>) {
    this.#partition = partition;
  }

  /** Returns the setting, or a promise after which to ask again. */
  settingFor(batch: MessageIdData): Setting | Promise<void> {
    const { connection, clock, context, options, signal } = this.#partition;
    if (connection?.isOpen !== true) return "unknown";
    if (this.#last?.connection === connection && clock.monotonicNow() < this.#last.untilMs) return this.#last.setting;
    // The topic may move to another broker between two attempts.
    const check = async (): Promise<Setting | undefined> =>
      this.#partition.connection === connection ? this.#check(connection, batch) : undefined;
    return retry(check, { ...context, signal, timeoutMs: RETRY_MS }).then(
      (setting) => {
        if (setting !== undefined) this.#last = { connection, setting, untilMs: Number.POSITIVE_INFINITY };
      },
      (error: unknown) => {
        this.#last = { connection, setting: "unknown", untilMs: clock.monotonicNow() + PAUSE_MS };
        context.logger.debug("failed to check for batch index acknowledgement", { topic: options.topic, error });
      },
    );
  }

  /** Whether the broker is known to redeliver only the unacknowledged messages of this batch. Never rejects. */
  async keepsAcksOf(batch: MessageIdData): Promise<boolean> {
    const { topic, batchIndexAckEnabled } = this.#partition.options;
    if (!batchIndexAckEnabled || isNonPersistent(topic)) return false;
    await this.settingFor(batch);
    return this.#last?.setting === "on" && this.#last.connection === this.#partition.connection;
  }

  #check(connection: Connection, { ledgerId, entryId }: MessageIdData): Promise<Setting> {
    const { errorContext, signal } = this.#partition;
    const options = { ...errorContext, signal, timeoutMs: TIMEOUT_MS };
    return withSideSubscription(this.#partition, connection, { ledgerId, entryId }, async (consumerId) => {
      for (const remaining of [0b01, 0b10]) {
        const messageId = [{ ledgerId, entryId, ackSet: [remaining] }];
        await connection.request("ACK", { consumerId, ackType: AckType.Individual, messageId }, options);
      }
      const response = await connection.request("GET_LAST_MESSAGE_ID", { consumerId }, options);
      const cursor = response.consumerMarkDeletePosition;
      if (cursor === undefined) return "unknown";
      return (compareInt64(cursor.ledgerId, ledgerId) || compareInt64(cursor.entryId, entryId)) < 0 ? "off" : "on";
    });
  }
}
