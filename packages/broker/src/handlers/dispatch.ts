import { type Command, type CommandBodies, type CommandType, ProtocolError, ServerError } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import { BrokerError } from "../errors.ts";
import { ServerFailure } from "../server-failure.ts";
import { onAuthResponse, onConnect } from "./connect.ts";
import {
  onAck,
  onCloseConsumer,
  onConsumerStats,
  onFlow,
  onGetLastMessageId,
  onRedeliver,
  onSeek,
  onUnsubscribe,
} from "./consumer.ts";
import { onLookup, onPartitionedMetadata } from "./lookup.ts";
import { onCloseProducer, onProducer, onSend } from "./producer.ts";
import { onGetOrCreateSchema, onGetSchema } from "./schema.ts";
import type { Session } from "./session.ts";
import { onSubscribe } from "./subscribe.ts";
import { onGetTopicsOfNamespace, onWatchTopicList, onWatchTopicListClose } from "./topic-list.ts";
import {
  onAddPartitionToTxn,
  onAddSubscriptionToTxn,
  onEndTxn,
  onEndTxnOnPartition,
  onEndTxnOnSubscription,
  onNewTxn,
  onTcClientConnect,
} from "./transactions.ts";

/** Handles a command. Thrown errors and rejections become error responses. */
type Handler<T extends CommandType> = (session: Session, body: CommandBodies[T]) => void | Promise<void>;

/** SEND, PING and PONG are handled separately. Any other unlisted command closes the connection. */
const HANDLERS: { readonly [T in CommandType]?: Handler<T> } = {
  CONNECT: onConnect,
  AUTH_RESPONSE: onAuthResponse,
  LOOKUP: onLookup,
  PARTITIONED_METADATA: onPartitionedMetadata,
  PRODUCER: onProducer,
  CLOSE_PRODUCER: onCloseProducer,
  SUBSCRIBE: onSubscribe,
  FLOW: onFlow,
  ACK: onAck,
  REDELIVER_UNACKNOWLEDGED_MESSAGES: onRedeliver,
  UNSUBSCRIBE: onUnsubscribe,
  SEEK: onSeek,
  CLOSE_CONSUMER: onCloseConsumer,
  CONSUMER_STATS: onConsumerStats,
  GET_LAST_MESSAGE_ID: onGetLastMessageId,
  GET_TOPICS_OF_NAMESPACE: onGetTopicsOfNamespace,
  WATCH_TOPIC_LIST: onWatchTopicList,
  WATCH_TOPIC_LIST_CLOSE: onWatchTopicListClose,
  GET_SCHEMA: onGetSchema,
  GET_OR_CREATE_SCHEMA: onGetOrCreateSchema,
  TC_CLIENT_CONNECT_REQUEST: onTcClientConnect,
  NEW_TXN: onNewTxn,
  ADD_PARTITION_TO_TXN: onAddPartitionToTxn,
  ADD_SUBSCRIPTION_TO_TXN: onAddSubscriptionToTxn,
  END_TXN: onEndTxn,
  END_TXN_ON_PARTITION: onEndTxnOnPartition,
  END_TXN_ON_SUBSCRIPTION: onEndTxnOnSubscription,
  SCALABLE_TOPIC_LOOKUP: refuseScalable,
  SCALABLE_TOPIC_SUBSCRIBE: refuseScalable,
  SCALABLE_TOPIC_UNSUBSCRIBE: refuseScalable,
  WATCH_SCALABLE_TOPICS: refuseScalable,
  WATCH_TC_ASSIGNMENTS: refuseScalable,
  // These have no error response, so they are ignored.
  SCALABLE_TOPIC_CLOSE: refuseScalable,
  WATCH_SCALABLE_TOPICS_CLOSE: refuseScalable,
  WATCH_TC_ASSIGNMENTS_CLOSE: refuseScalable,
};

function refuseScalable(): void {
  throw new ServerFailure(ServerError.NotAllowedError, "scalable topics require Apache Pulsar 5");
}

/** Routes a command to its handler and converts errors to responses. Never throws. */
export function dispatch(session: Session, command: Command, payload: Buffer | undefined): void {
  if (session.state.kind !== "connected" && command.type !== "CONNECT") {
    // Reading is paused during authentication, so this client did not start with CONNECT.
    session.connection.close(`${command.type} before the handshake`);
    return;
  }
  try {
    if (command.type === "SEND") {
      onSend(session, command.body, payload);
      return;
    }
    const handler = HANDLERS[command.type] as Handler<CommandType> | undefined;
    if (handler === undefined) {
      session.connection.close(`${command.type} is not a client command`);
      return;
    }
    const pending = handler(session, command.body);
    if (pending !== undefined) pending.catch((error: unknown) => respondWithError(session, command, error));
  } catch (error) {
    respondWithError(session, command, error);
  }
}

function respondWithError(session: Session, command: Command, error: unknown): void {
  let failure = toServerFailure(error);
  if (failure === undefined) {
    session.core.logger.error("a command failed", { command: command.type, error });
    failure = new ServerFailure(ServerError.UnknownError, reasonOf(error));
  } else {
    session.core.logger.debug("a command was refused", { command: command.type, reason: failure.message });
  }
  // FLOW has no error response. Close the connection so that the consumer does not wait forever.
  if (command.type === "FLOW") session.connection.close(`FLOW refused: ${failure.message}`);
  else session.refuse(command, failure);
}

/**
 * Maps an exception to the error sent to the client. Returns undefined for an unexpected exception, which the caller
 * logs and reports as UnknownError.
 */
function toServerFailure(error: unknown): ServerFailure | undefined {
  if (error instanceof ServerFailure) return error;
  if (ProtocolError.isProtocolError(error)) {
    if (error.code === "INVALID_TOPIC_NAME") {
      return new ServerFailure(ServerError.InvalidTopicName, `Invalid topic name: ${error.reason}`);
    }
    if (error.code === "INVALID_SCHEMA") return new ServerFailure(ServerError.IncompatibleSchema, error.reason);
    return undefined;
  }
  if (BrokerError.is(error) && error.code.startsWith("STORAGE_")) {
    return new ServerFailure(ServerError.PersistenceError, error.message);
  }
  return undefined;
}
