import {
  type CommandSubscribe,
  InitialPosition,
  type Int64,
  type MessageIdData,
  ServerError,
  SubType,
  TopicName,
} from "@pulsewire/protocol";
import { schemaTypeToWire } from "@pulsewire/protocol/internal";
import { EARLIEST, LATEST } from "../position/position.ts";
import { ServerFailure } from "../server-failure.ts";
import type { AttachedConsumer } from "../subscription/subscription.ts";
import type { SubscribeRequest, SubscriptionType, Topic } from "../topic/topic.ts";
import type { ConsumerSlot } from "./consumer-slots.ts";
import { checkConnectionLimit, checkMaySubscribe, checkOwned } from "./request-checks.ts";
import { propertiesOf, schemaOf } from "./request-fields.ts";
import type { Session } from "./session.ts";

const SUBSCRIPTION_TYPES: ReadonlyMap<number, SubscriptionType> = new Map([
  [SubType.Exclusive, "Exclusive"],
  [SubType.Shared, "Shared"],
  [SubType.Failover, "Failover"],
  [SubType.Key_Shared, "Key_Shared"],
]);

/** Attaches a consumer. Repeating the request for an open consumer succeeds. */
export async function onSubscribe(session: Session, body: CommandSubscribe): Promise<void> {
  const { consumers, connection } = session;
  const topicName = TopicName.parse(body.topic);
  checkMaySubscribe(session, topicName, body.subscription);
  if (body.subscription === "") {
    throw new ServerFailure(ServerError.NotAllowedError, "The subscription name must not be empty");
  }
  const present = consumers.get(body.consumerId);
  if (present !== undefined) {
    if (present.open === undefined) {
      throw new ServerFailure(ServerError.ServiceNotReady, "Consumer is already present on the connection");
    }
    connection.send("SUCCESS", { requestId: body.requestId });
    return;
  }
  checkOwned(session, topicName);
  checkConnectionLimit(session, "consumers");
  const slot = consumers.reserve(body.consumerId);
  if (await attach(session, body, topicName, slot)) connection.send("SUCCESS", { requestId: body.requestId });
}

/** Returns false if the client closed the consumer during creation and no longer expects a response. */
async function attach(
  session: Session,
  body: CommandSubscribe,
  topicName: TopicName,
  slot: ConsumerSlot,
): Promise<boolean> {
  let topic: Topic;
  let consumer: AttachedConsumer | undefined;
  try {
    topic = topicOf(session, topicName, body.forceTopicCreation ?? true);
    consumer = await topic.subscribe(requestOf(session, body));
    // A new subscription that a crash lost would not retain the messages sent after the restart.
    if (body.durable !== false) await session.core.storage.metadata.flush();
  } catch (error) {
    consumer?.close();
    session.consumers.remove(body.consumerId, slot);
    if (slot.closedBy === "client") return false;
    throw error;
  }
  if (slot.closedBy !== undefined) {
    consumer.close();
    if (slot.closedBy === "client") return false;
    throw new ServerFailure(ServerError.ServiceNotReady, "The consumer was closed while it was being created");
  }
  slot.open = { consumer, topic };
  return true;
}

function topicOf({ core }: Session, name: TopicName, mayCreate: boolean): Topic {
  try {
    return core.topics.getOrCreate(name, mayCreate);
  } catch (error) {
    if (!(error instanceof ServerFailure) || error.serverError !== ServerError.TopicNotFound) throw error;
    throw new ServerFailure(ServerError.TopicNotFound, `Topic ${name.toString()} does not exist`);
  }
}

function requestOf({ connection }: Session, body: CommandSubscribe): SubscribeRequest {
  const type = SUBSCRIPTION_TYPES.get(body.subType);
  if (type === undefined) throw new ServerFailure(ServerError.NotAllowedError, `Unknown type ${body.subType}`);
  const isDurable = body.durable ?? true;
  return {
    connection,
    consumerId: body.consumerId,
    consumerName: body.consumerName ?? "",
    subscription: body.subscription,
    type,
    priorityLevel: body.priorityLevel ?? 0,
    isDurable,
    startPosition: isDurable || body.startMessageId === undefined ? undefined : startPositionOf(body.startMessageId),
    startMessageRollbackDurationMs: toNumber(body.startMessageRollbackDurationSec ?? 0) * 1000,
    initialPosition: body.initialPosition === InitialPosition.Earliest ? "Earliest" : "Latest",
    readCompacted: body.readCompacted ?? false,
    replicateSubscriptionState: body.replicateSubscriptionState ?? false,
    metadata: propertiesOf(body.metadata),
    subscriptionProperties: propertiesOf(body.subscriptionProperties),
    schema: schemaOf(body.schema),
    isAutoConsume: body.schema?.type === schemaTypeToWire("AUTO_CONSUME"),
    keySharedMeta: body.keySharedMeta,
    consumerEpoch: body.consumerEpoch,
  };
}

function startPositionOf(id: MessageIdData): SubscribeRequest["startPosition"] {
  const batchIndex = id.batchIndex ?? -1;
  // Real ledger ids are never this large. "Latest" uses 2^63 - 1 for both ids.
  if (typeof id.ledgerId === "bigint") return { ...(id.ledgerId > 0n ? LATEST : EARLIEST), batchIndex };
  return { ledgerId: id.ledgerId, entryId: toNumber(id.entryId), batchIndex };
}

/** Clamps a 64-bit integer to the safe range. */
function toNumber(value: Int64): number {
  if (typeof value === "number") return value;
  return value > 0n ? Number.MAX_SAFE_INTEGER : Number.MIN_SAFE_INTEGER;
}
