import type { CommandType } from "@pulsewire/protocol";
import type { CommandDirection } from "./fault-injector.ts";

/** A command that a client can send. */
export type IncomingCommand = Extract<
  CommandType,
  | "CONNECT"
  | "SUBSCRIBE"
  | "PRODUCER"
  | "SEND"
  | "ACK"
  | "FLOW"
  | "UNSUBSCRIBE"
  | "CLOSE_PRODUCER"
  | "CLOSE_CONSUMER"
  | "PING"
  | "PONG"
  | "REDELIVER_UNACKNOWLEDGED_MESSAGES"
  | "PARTITIONED_METADATA"
  | "LOOKUP"
  | "CONSUMER_STATS"
  | "SEEK"
  | "GET_LAST_MESSAGE_ID"
  | "GET_TOPICS_OF_NAMESPACE"
  | "GET_SCHEMA"
  | "GET_OR_CREATE_SCHEMA"
  | "AUTH_RESPONSE"
  | "TC_CLIENT_CONNECT_REQUEST"
  | "NEW_TXN"
  | "ADD_PARTITION_TO_TXN"
  | "ADD_SUBSCRIPTION_TO_TXN"
  | "END_TXN"
  | "WATCH_TOPIC_LIST"
  | "WATCH_TOPIC_LIST_CLOSE"
>;

/** A command that the broker can send. */
export type OutgoingCommand = Extract<
  CommandType,
  | "CONNECTED"
  | "AUTH_CHALLENGE"
  | "PING"
  | "PONG"
  | "SUCCESS"
  | "ERROR"
  | "PRODUCER_SUCCESS"
  | "SEND_RECEIPT"
  | "SEND_ERROR"
  | "MESSAGE"
  | "ACK_RESPONSE"
  | "CLOSE_PRODUCER"
  | "CLOSE_CONSUMER"
  | "PARTITIONED_METADATA_RESPONSE"
  | "LOOKUP_RESPONSE"
  | "CONSUMER_STATS_RESPONSE"
  | "REACHED_END_OF_TOPIC"
  | "GET_LAST_MESSAGE_ID_RESPONSE"
  | "ACTIVE_CONSUMER_CHANGE"
  | "GET_TOPICS_OF_NAMESPACE_RESPONSE"
  | "GET_SCHEMA_RESPONSE"
  | "GET_OR_CREATE_SCHEMA_RESPONSE"
  | "TC_CLIENT_CONNECT_RESPONSE"
  | "NEW_TXN_RESPONSE"
  | "ADD_PARTITION_TO_TXN_RESPONSE"
  | "ADD_SUBSCRIPTION_TO_TXN_RESPONSE"
  | "END_TXN_RESPONSE"
  | "WATCH_TOPIC_LIST_SUCCESS"
  | "WATCH_TOPIC_UPDATE"
  | "TOPIC_MIGRATED"
>;

// Records instead of arrays, so that a missing command is a compile error.
const INCOMING: Readonly<Record<IncomingCommand, true>> = {
  CONNECT: true,
  SUBSCRIBE: true,
  PRODUCER: true,
  SEND: true,
  ACK: true,
  FLOW: true,
  UNSUBSCRIBE: true,
  CLOSE_PRODUCER: true,
  CLOSE_CONSUMER: true,
  PING: true,
  PONG: true,
  REDELIVER_UNACKNOWLEDGED_MESSAGES: true,
  PARTITIONED_METADATA: true,
  LOOKUP: true,
  CONSUMER_STATS: true,
  SEEK: true,
  GET_LAST_MESSAGE_ID: true,
  GET_TOPICS_OF_NAMESPACE: true,
  GET_SCHEMA: true,
  GET_OR_CREATE_SCHEMA: true,
  AUTH_RESPONSE: true,
  TC_CLIENT_CONNECT_REQUEST: true,
  NEW_TXN: true,
  ADD_PARTITION_TO_TXN: true,
  ADD_SUBSCRIPTION_TO_TXN: true,
  END_TXN: true,
  WATCH_TOPIC_LIST: true,
  WATCH_TOPIC_LIST_CLOSE: true,
};

const OUTGOING: Readonly<Record<OutgoingCommand, true>> = {
  CONNECTED: true,
  AUTH_CHALLENGE: true,
  PING: true,
  PONG: true,
  SUCCESS: true,
  ERROR: true,
  PRODUCER_SUCCESS: true,
  SEND_RECEIPT: true,
  SEND_ERROR: true,
  MESSAGE: true,
  ACK_RESPONSE: true,
  CLOSE_PRODUCER: true,
  CLOSE_CONSUMER: true,
  PARTITIONED_METADATA_RESPONSE: true,
  LOOKUP_RESPONSE: true,
  CONSUMER_STATS_RESPONSE: true,
  REACHED_END_OF_TOPIC: true,
  GET_LAST_MESSAGE_ID_RESPONSE: true,
  ACTIVE_CONSUMER_CHANGE: true,
  GET_TOPICS_OF_NAMESPACE_RESPONSE: true,
  GET_SCHEMA_RESPONSE: true,
  GET_OR_CREATE_SCHEMA_RESPONSE: true,
  TC_CLIENT_CONNECT_RESPONSE: true,
  NEW_TXN_RESPONSE: true,
  ADD_PARTITION_TO_TXN_RESPONSE: true,
  ADD_SUBSCRIPTION_TO_TXN_RESPONSE: true,
  END_TXN_RESPONSE: true,
  WATCH_TOPIC_LIST_SUCCESS: true,
  WATCH_TOPIC_UPDATE: true,
  TOPIC_MIGRATED: true,
};

/** Returns the command names for runtime validation. */
export function commandsOf(direction: CommandDirection): readonly string[] {
  return Object.keys(direction === "incoming" ? INCOMING : OUTGOING);
}
