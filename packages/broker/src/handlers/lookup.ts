import {
  type CommandLookupTopic,
  type CommandPartitionedTopicMetadata,
  LookupType,
  type NamespaceName,
  PartitionedMetadataLookupType,
  ServerError,
  TopicName,
} from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { pendingAckLogPath } from "../subscription/recorded-pending-acks.ts";
import { checkMayUse } from "./request-checks.ts";
import type { Session } from "./session.ts";

/** Responds with the topic's owner, assigning one if necessary. */
export function onLookup(session: Session, body: CommandLookupTopic): void {
  const { core, connection, options } = session;
  const topic = TopicName.parse(body.topic);
  checkMayUse(session, topic, "lookup");
  const listener = body.advertisedListenerName ?? "";
  if (listener !== "" && !options.advertisedListeners.has(listener)) {
    throw new ServerFailure(ServerError.ServiceNotReady, `the broker do not have ${listener} listener`);
  }
  checkNamespaceExists(session, topic.namespace);
  const present = core.ownership.ownerOf(topic);
  const owner = present ?? core.ownership.acquire(topic, options.brokerId);
  const isHere = owner.brokerId === options.brokerId;
  // Redirect only if this lookup has just assigned the topic to another broker.
  const isFinal = isHere || present !== undefined;
  const { serviceUrl, serviceUrlTls } = (isHere ? options.advertisedListeners.get(listener) : undefined) ?? owner;
  connection.send("LOOKUP_RESPONSE", {
    brokerServiceUrl: serviceUrl,
    brokerServiceUrlTls: serviceUrlTls,
    response: isFinal ? LookupType.Connect : LookupType.Redirect,
    requestId: body.requestId,
    authoritative: true,
    proxyThroughServiceUrl: isHere && options.proxyThroughServiceUrl,
  });
}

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
  if (core.storage.metadata.get(pendingAckLogPath(topic.toString())) !== undefined) return 0;
  try {
    return core.topics.partitionsOrCreate(topic, mayCreate);
  } catch (error) {
    if (!(error instanceof ServerFailure) || error.serverError !== ServerError.TopicNotFound) throw error;
    throw new ServerFailure(ServerError.TopicNotFound, "");
  }
}

/** @throws ServerFailure TopicNotFound */
function checkNamespaceExists({ core }: Session, namespace: NamespaceName): void {
  if (core.catalog.hasNamespace(namespace)) return;
  throw new ServerFailure(ServerError.TopicNotFound, "Namespace not found", 404);
}
