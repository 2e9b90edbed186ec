import {
  type Command,
  type CommandType,
  type Int64,
  LookupType,
  PartitionedMetadataLookupType,
} from "@pulsewire/protocol";
import type { ServerFailure } from "../server-failure.ts";

/** The ids that correlate an error response with its request. */
interface Ids {
  readonly requestId?: Int64 | undefined;
  readonly producerId?: Int64 | undefined;
  readonly sequenceId?: Int64 | undefined;
  readonly consumerId?: Int64 | undefined;
  readonly txnidLeastBits?: Int64 | undefined;
  readonly txnidMostBits?: Int64 | undefined;
  readonly tcId?: Int64 | undefined;
  readonly sessionId?: Int64 | undefined;
  readonly watchId?: Int64 | undefined;
}

type ErrorResponseBuilder = (ids: Ids, failure: ServerFailure) => Command | undefined;

/** Used for errors that do not belong to a request. 2^64 - 1 on the wire. */
export const NO_REQUEST_ID = -1;

const error: ErrorResponseBuilder = ({ requestId = NO_REQUEST_ID }, { serverError, message }) => ({
  type: "ERROR",
  body: { requestId, error: serverError, message },
});

const sendError: ErrorResponseBuilder = ({ producerId = 0, sequenceId = 0 }, { serverError, message }) => ({
  type: "SEND_ERROR",
  body: { producerId, sequenceId, error: serverError, message },
});

/** An ACK without a request id gets no response. */
const ackResponse: ErrorResponseBuilder = ({ consumerId = 0, requestId, txnidLeastBits, txnidMostBits }, failure) =>
  requestId === undefined
    ? undefined
    : {
        type: "ACK_RESPONSE",
        body: {
          consumerId,
          txnidLeastBits,
          txnidMostBits,
          error: failure.serverError,
          message: failure.message,
          requestId,
        },
      };

const lookupResponse: ErrorResponseBuilder = ({ requestId = NO_REQUEST_ID }, { serverError, message }) => ({
  type: "LOOKUP_RESPONSE",
  body: { requestId, response: LookupType.Failed, error: serverError, message },
});

const partitionedMetadataResponse: ErrorResponseBuilder = (
  { requestId = NO_REQUEST_ID },
  { serverError, message },
) => ({
  type: "PARTITIONED_METADATA_RESPONSE",
  body: { requestId, response: PartitionedMetadataLookupType.Failed, error: serverError, message },
});

function withErrorCode(
  type: "CONSUMER_STATS_RESPONSE" | "GET_SCHEMA_RESPONSE" | "GET_OR_CREATE_SCHEMA_RESPONSE",
): ErrorResponseBuilder {
  return ({ requestId = NO_REQUEST_ID }, { serverError, message }) => ({
    type,
    body: { requestId, errorCode: serverError, errorMessage: message },
  });
}

function ofTransaction(
  type:
    | "NEW_TXN_RESPONSE"
    | "ADD_PARTITION_TO_TXN_RESPONSE"
    | "ADD_SUBSCRIPTION_TO_TXN_RESPONSE"
    | "END_TXN_RESPONSE"
    | "END_TXN_ON_PARTITION_RESPONSE"
    | "END_TXN_ON_SUBSCRIPTION_RESPONSE",
): ErrorResponseBuilder {
  return ({ requestId = NO_REQUEST_ID, txnidLeastBits, txnidMostBits, tcId }, { serverError, message }) => ({
    type,
    body: {
      requestId,
      txnidLeastBits: txnidLeastBits ?? 0,
      txnidMostBits: txnidMostBits ?? tcId ?? 0,
      error: serverError,
      message,
    },
  });
}

const tcClientConnectResponse: ErrorResponseBuilder = ({ requestId = NO_REQUEST_ID }, { serverError, message }) => ({
  type: "TC_CLIENT_CONNECT_RESPONSE",
  body: { requestId, error: serverError, message },
});

const layoutUpdate: ErrorResponseBuilder = ({ sessionId = 0 }, { serverError, message }) => ({
  type: "SCALABLE_TOPIC_UPDATE",
  body: { sessionId, error: serverError, message },
});

const scalableSubscribeResponse: ErrorResponseBuilder = ({ requestId = NO_REQUEST_ID }, { serverError, message }) => ({
  type: "SCALABLE_TOPIC_SUBSCRIBE_RESPONSE",
  body: { requestId, error: serverError, message },
});

function ofWatch(type: "WATCH_SCALABLE_TOPICS_UPDATE" | "WATCH_TC_ASSIGNMENTS_UPDATE"): ErrorResponseBuilder {
  return ({ watchId = 0 }, { serverError, message }) => ({ type, body: { watchId, error: serverError, message } });
}

/** Error response builders, by request or response type. Unlisted commands have no error response. */
const ERROR_RESPONSES: { readonly [T in CommandType]?: ErrorResponseBuilder } = {
  CONNECT: error,
  CONNECTED: error,
  AUTH_RESPONSE: error,
  SUCCESS: error,
  PRODUCER: error,
  PRODUCER_SUCCESS: error,
  CLOSE_PRODUCER: error,
  SUBSCRIBE: error,
  UNSUBSCRIBE: error,
  CLOSE_CONSUMER: error,
  SEEK: error,
  GET_LAST_MESSAGE_ID: error,
  GET_LAST_MESSAGE_ID_RESPONSE: error,
  GET_TOPICS_OF_NAMESPACE: error,
  GET_TOPICS_OF_NAMESPACE_RESPONSE: error,
  WATCH_TOPIC_LIST: error,
  WATCH_TOPIC_LIST_SUCCESS: error,
  WATCH_TOPIC_LIST_CLOSE: error,
  SEND: sendError,
  SEND_RECEIPT: sendError,
  SEND_ERROR: sendError,
  ACK: ackResponse,
  ACK_RESPONSE: ackResponse,
  LOOKUP: lookupResponse,
  LOOKUP_RESPONSE: lookupResponse,
  PARTITIONED_METADATA: partitionedMetadataResponse,
  PARTITIONED_METADATA_RESPONSE: partitionedMetadataResponse,
  CONSUMER_STATS: withErrorCode("CONSUMER_STATS_RESPONSE"),
  CONSUMER_STATS_RESPONSE: withErrorCode("CONSUMER_STATS_RESPONSE"),
  GET_SCHEMA: withErrorCode("GET_SCHEMA_RESPONSE"),
  GET_SCHEMA_RESPONSE: withErrorCode("GET_SCHEMA_RESPONSE"),
  GET_OR_CREATE_SCHEMA: withErrorCode("GET_OR_CREATE_SCHEMA_RESPONSE"),
  GET_OR_CREATE_SCHEMA_RESPONSE: withErrorCode("GET_OR_CREATE_SCHEMA_RESPONSE"),
  TC_CLIENT_CONNECT_REQUEST: tcClientConnectResponse,
  TC_CLIENT_CONNECT_RESPONSE: tcClientConnectResponse,
  NEW_TXN: ofTransaction("NEW_TXN_RESPONSE"),
  NEW_TXN_RESPONSE: ofTransaction("NEW_TXN_RESPONSE"),
  ADD_PARTITION_TO_TXN: ofTransaction("ADD_PARTITION_TO_TXN_RESPONSE"),
  ADD_PARTITION_TO_TXN_RESPONSE: ofTransaction("ADD_PARTITION_TO_TXN_RESPONSE"),
  ADD_SUBSCRIPTION_TO_TXN: ofTransaction("ADD_SUBSCRIPTION_TO_TXN_RESPONSE"),
  ADD_SUBSCRIPTION_TO_TXN_RESPONSE: ofTransaction("ADD_SUBSCRIPTION_TO_TXN_RESPONSE"),
  END_TXN: ofTransaction("END_TXN_RESPONSE"),
  END_TXN_RESPONSE: ofTransaction("END_TXN_RESPONSE"),
  END_TXN_ON_PARTITION: ofTransaction("END_TXN_ON_PARTITION_RESPONSE"),
  END_TXN_ON_PARTITION_RESPONSE: ofTransaction("END_TXN_ON_PARTITION_RESPONSE"),
  END_TXN_ON_SUBSCRIPTION: ofTransaction("END_TXN_ON_SUBSCRIPTION_RESPONSE"),
  END_TXN_ON_SUBSCRIPTION_RESPONSE: ofTransaction("END_TXN_ON_SUBSCRIPTION_RESPONSE"),
  SCALABLE_TOPIC_LOOKUP: layoutUpdate,
  SCALABLE_TOPIC_SUBSCRIBE: scalableSubscribeResponse,
  SCALABLE_TOPIC_UNSUBSCRIBE: error,
  WATCH_SCALABLE_TOPICS: ofWatch("WATCH_SCALABLE_TOPICS_UPDATE"),
  WATCH_TC_ASSIGNMENTS: ofWatch("WATCH_TC_ASSIGNMENTS_UPDATE"),
};

/** Builds an error response from a request or its normal response. Returns undefined if the protocol has none. */
export function errorResponseFor(type: CommandType, body: object, failure: ServerFailure): Command | undefined {
  return ERROR_RESPONSES[type]?.(body, failure);
}
