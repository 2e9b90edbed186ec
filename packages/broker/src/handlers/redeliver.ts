import type { CommandRedeliverUnacknowledgedMessages } from "@pulsewire/protocol";
import type { Session } from "./session.ts";

/** REDELIVER_UNACKNOWLEDGED_MESSAGES has no response. */
export function onRedeliver({ consumers }: Session, body: CommandRedeliverUnacknowledgedMessages): void {
  consumers.find(body.consumerId)?.consumer.redeliver(body.messageIds ?? [], body.consumerEpoch);
}
