import { type CommandConsumerStats, ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import type { Session } from "./session.ts";

export function onConsumerStats({ consumers, connection }: Session, body: CommandConsumerStats): void {
  const open = consumers.find(body.consumerId);
  if (open === undefined) {
    throw new ServerFailure(ServerError.ConsumerNotFound, `Consumer ${body.consumerId} not found`);
  }
  connection.send("CONSUMER_STATS_RESPONSE", open.consumer.consumerStats(body.requestId));
}
