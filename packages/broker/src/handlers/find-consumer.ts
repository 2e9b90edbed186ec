import { type Int64, ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import type { OpenConsumer } from "./consumer-slots.ts";
import type { Session } from "./session.ts";

/** @throws ServerFailure MetadataError for an unknown consumer */
export function findConsumer({ consumers }: Session, consumerId: Int64): OpenConsumer {
  const open = consumers.find(consumerId);
  if (open === undefined) throw new ServerFailure(ServerError.MetadataError, "Consumer not found");
  return open;
}
