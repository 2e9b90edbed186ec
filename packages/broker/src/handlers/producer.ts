import {
  type CommandCloseProducer,
  type CommandProducer,
  type CommandSend,
  ProducerAccessMode,
  ServerError,
  TopicName,
} from "@pulsewire/protocol";
import { ReadHold } from "../server/connection.ts";
import { ServerFailure } from "../server-failure.ts";
import type { AccessMode, AttachedProducer, ProducerRequest } from "../topic/topic.ts";
import type { ProducerSlot } from "./producer-slots.ts";
import { checkConnectionLimit, checkMaySubscribe, checkMayUse, checkOwned } from "./request-checks.ts";
import { propertiesOf, schemaOf } from "./request-fields.ts";
import type { Session } from "./session.ts";

const NO_SCHEMA_VERSION = Buffer.alloc(0);

const ACCESS_MODES: ReadonlyMap<number, AccessMode> = new Map([
  [ProducerAccessMode.Shared, "Shared"],
  [ProducerAccessMode.Exclusive, "Exclusive"],
  [ProducerAccessMode.WaitForExclusive, "WaitForExclusive"],
  [ProducerAccessMode.ExclusiveWithFencing, "ExclusiveWithFencing"],
]);

/**
 * Attaches a producer to a topic. A producer that must wait for exclusive access gets two responses with the same
 * request id. Repeating the request for an open producer succeeds.
 */
export async function onProducer(session: Session, body: CommandProducer): Promise<void> {
  const { core, producers } = session;
  const topicName = TopicName.parse(body.topic);
  checkMayUse(session, topicName, "produce");
  if (body.initialSubscriptionName) checkMaySubscribe(session, topicName, body.initialSubscriptionName);
  const present = producers.get(body.producerId);
  if (present?.producer?.isClosed === true) {
    // The producer was fenced, so treat this as a new request.
    producers.remove(body.producerId, present);
  } else if (present !== undefined) {
    respondToRetry(session, body, present);
    return;
  }
  checkOwned(session, topicName);
  if (topicName.localName.endsWith("__transaction_pending_ack")) {
    throw new ServerFailure(ServerError.NotAllowedError, `Can not create transaction system topic ${body.topic}`);
  }
  checkConnectionLimit(session, "producers");
  const slot = producers.reserve(body.producerId);
  let producer: AttachedProducer;
  try {
    const topic = core.topics.getOrCreate(topicName, true);
    producer = await topic.addProducer(requestOf(session, body, slot));
  } catch (error) {
    producers.remove(body.producerId, slot);
    // The client has closed the producer and no longer expects a response.
    if (slot.closedBy === "client") return;
    throw error;
  }
  if (slot.closedBy !== undefined) {
    producer.close();
    if (slot.closedBy === "client") return;
    throw new ServerFailure(ServerError.ServiceNotReady, "The producer was closed while it was being created");
  }
  slot.producer = producer;
  sendSuccess(session, body, producer, producer.isReady, producer.topicEpoch);
}

function requestOf(session: Session, body: CommandProducer, slot: ProducerSlot): ProducerRequest {
  const producerName = body.producerName === "" ? undefined : body.producerName;
  return {
    connection: session.connection,
    producerId: body.producerId,
    producerName,
    isUserProvidedName: producerName !== undefined && (body.userProvidedProducerName ?? true),
    epoch: body.epoch ?? 0,
    accessMode: accessModeOf(body),
    topicEpoch: body.topicEpoch,
    isEncrypted: body.encrypted ?? false,
    metadata: propertiesOf(body.metadata),
    schema: schemaOf(body.schema),
    initialSubscriptionName: body.initialSubscriptionName === "" ? undefined : body.initialSubscriptionName,
    onReady: (topicEpoch) => {
      // If the first response has not been sent yet, it will report that the producer is ready.
      const { producer } = slot;
      if (producer === undefined || session.producers.get(body.producerId) !== slot) return;
      sendSuccess(session, body, producer, true, topicEpoch);
    },
    onRefused: (failure) => {
      session.producers.remove(body.producerId, slot);
      session.refuse({ type: "PRODUCER", body }, failure);
    },
  };
}

function accessModeOf({ producerAccessMode }: CommandProducer): AccessMode {
  const mode = ACCESS_MODES.get(producerAccessMode ?? ProducerAccessMode.Shared);
  if (mode !== undefined) return mode;
  throw new ServerFailure(ServerError.NotAllowedError, `Unknown access mode ${producerAccessMode}`);
}

/** Answers a retried request with the existing producer, but without its last sequence id. */
function respondToRetry(session: Session, body: CommandProducer, { producer }: ProducerSlot): void {
  if (producer === undefined || !producer.isReady) {
    throw new ServerFailure(ServerError.ServiceNotReady, "Producer is already present on the connection");
  }
  producer.onRequestRepeated();
  session.connection.send("PRODUCER_SUCCESS", {
    requestId: body.requestId,
    producerName: producer.producerName,
    lastSequenceId: -1,
    schemaVersion: producer.schemaVersion ?? NO_SCHEMA_VERSION,
    producerReady: true,
  });
}

function sendSuccess(
  session: Session,
  body: CommandProducer,
  producer: AttachedProducer,
  producerReady: boolean,
  topicEpoch: number | undefined,
): void {
  session.connection.send("PRODUCER_SUCCESS", {
    requestId: body.requestId,
    producerName: producer.producerName,
    lastSequenceId: producerReady ? producer.lastSequenceId : -1,
    schemaVersion: producer.schemaVersion ?? NO_SCHEMA_VERSION,
    topicEpoch: producerReady ? topicEpoch : undefined,
    producerReady,
  });
}

/**
 * Passes a message to its producer, which sends the receipt. An unknown producer id closes the connection, unless the
 * broker closed that producer recently. In that case the message is dropped and the client resends it.
 */
export function onSend(session: Session, body: CommandSend, payload: Buffer | undefined): void {
  const { producers, connection } = session;
  const slot = producers.get(body.producerId);
  if (slot?.producer === undefined) {
    if (!producers.wasRecentlyClosed(body.producerId)) connection.close("SEND for an unknown producer");
    return;
  }
  if (payload === undefined) {
    connection.close("SEND without a message");
    return;
  }
  producers.onPublish(slot, payload.length);
  slot.producer.publish(body, payload);
  if (producers.isFull) connection.hold(ReadHold.PUBLISHES);
}

/** Responds after all pending receipts have been sent. Closing an unknown producer succeeds. */
export function onCloseProducer({ producers, connection }: Session, body: CommandCloseProducer): void {
  const { producerId, requestId } = body;
  const slot = producers.get(producerId);
  const answer = (): void => connection.send("SUCCESS", { requestId });
  if (slot !== undefined) producers.remove(producerId, slot);
  if (slot?.producer !== undefined) {
    slot.producer.close(answer);
    return;
  }
  if (slot !== undefined) slot.closedBy = "client";
  answer();
}
