import { encodeCommand } from "@pulsewire/protocol";
import type { Connection } from "../../connection/connection.ts";
import { NotConnectedError, type PulsarErrorContext } from "../../errors.ts";
import type { ConsumerTotals } from "../../monitoring/statistics/consumer-statistics.ts";
import type { AckSender } from "./ack-tracker.ts";

export interface AckRequests {
  readonly consumerId: number;
  readonly connection: () => Connection | undefined;
  readonly totals: Pick<ConsumerTotals, "acksSent" | "acksFailed">;
  readonly errorContext: PulsarErrorContext;
}

/** Sends ACKs on the consumer's current connection and counts them. */
export function createAckSender({ consumerId, connection, totals, errorContext }: AckRequests): AckSender {
  return {
    isReady: () => connection()?.isOpen === true,
    write: (ack) => {
      totals.acksSent += ack.messageId?.length ?? 0;
      connection()?.write(encodeCommand("ACK", { ...ack, consumerId }));
    },
    request: async (ack, onSuccess) => {
      const attachedTo = connection();
      if (attachedTo === undefined) throw new NotConnectedError("the consumer is not connected", errorContext);
      const count = ack.messageId?.length ?? 0;
      try {
        await attachedTo.request("ACK", { ...ack, consumerId }, { ...errorContext, onSuccess });
        totals.acksSent += count;
      } catch (error) {
        totals.acksFailed += count;
        throw error;
      }
    },
  };
}
