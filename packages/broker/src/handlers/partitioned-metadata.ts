import {
  type CommandPartitionedTopicMetadata,
  PartitionedMetadataLookupType,
  ServerError,
  TopicName,
} from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { checkMayUse, checkNamespaceExists } from "./request-checks.ts";
import type { Session } from "./session.ts";

/** Responds with the partition count. May auto-create a partitioned topic. */
export function onPartitionedMetadata(session: Session, body: CommandPartitionedTopicMetadata): void {
  const topic = TopicName.parse(body.topic);
  checkMayUse(session, topic, "lookup");
  checkNamespaceExists(session, topic.namespace);
  const partitions = partitionsOf(session, topic, body.metadataAutoCreationEnabled ?? true);
  session.connection.send("PARTITIONED_METADATA_RESPONSE", {
    partitions,
    requestId: body.requestId,
    response: PartitionedMetadataLookupType.Success,
  });
}

/** @throws ServerFailure TopicNotFound with an empty message */
function partitionsOf({ core }: Session, topic: TopicName, mayCreate: boolean): number {
  try {
    return core.topics.partitionsOrCreate(topic, mayCreate);
  } catch (error) {
    if (!(error instanceof ServerFailure) || error.serverError !== ServerError.TopicNotFound) throw error;
    throw new ServerFailure(ServerError.TopicNotFound, "");
  }
}
