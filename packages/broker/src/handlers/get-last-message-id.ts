import { type CommandGetLastMessageId, ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { findConsumer } from "./find-consumer.ts";
import type { Session } from "./session.ts";

/** Responds with the topic's last message id and the subscription's mark-delete position. */
export function onGetLastMessageId(session: Session, body: CommandGetLastMessageId): void {
  const { consumer, topic } = findConsumer(session, body.consumerId);
  if (!topic.isPersistent) {
    // This is the error that Apache Pulsar returns.
    throw new ServerFailure(ServerError.UnknownError, "Failed to recover Transaction Buffer.");
  }
  const last = topic.lastMessage();
  const { markDeletePosition } = consumer.subscription;
  session.connection.send("GET_LAST_MESSAGE_ID_RESPONSE", {
    lastMessageId: {
      ledgerId: last?.position.ledgerId ?? -1,
      entryId: last?.position.entryId ?? -1,
      partition: topic.name.partitionIndex,
      batchIndex: last?.batchIndex ?? -1,
    },
    requestId: body.requestId,
    consumerMarkDeletePosition: { ledgerId: markDeletePosition.ledgerId, entryId: markDeletePosition.entryId },
  });
}
