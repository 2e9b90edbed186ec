import { type CommandSeek, ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { findConsumer } from "./find-consumer.ts";
import type { Session } from "./session.ts";

/** Seeks to a message id or publish time. Disconnects the subscription's consumers before responding. */
export async function onSeek(session: Session, body: CommandSeek): Promise<void> {
  const { consumer } = findConsumer(session, body.consumerId);
  if (body.messageId !== undefined) {
    await consumer.seek(body.messageId);
  } else if (body.messagePublishTime !== undefined) {
    await consumer.seek({ publishTimeMs: Number(body.messagePublishTime) });
  } else {
    throw new ServerFailure(ServerError.MetadataError, "Message id and message publish time were not present");
  }
  session.connection.send("SUCCESS", { requestId: body.requestId });
}
