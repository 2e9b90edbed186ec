import {
  type CommandAck,
  type CommandProducer,
  type CommandSubscribe,
  ProducerAccessMode,
  SubType,
} from "@pulsewire/protocol";
import type { Connection } from "./connection.ts";
import { hasFeatureFlags } from "./older-brokers.ts";
import type { RequestType } from "./request-types.ts";

type Broker = Pick<Connection, "protocolVersion" | "features">;

// A broker closes the connection on a command it does not know, which disconnects every producer and consumer on it.
// The type requires an entry for every request.
const REQUESTS: Readonly<Record<RequestType, number | "supportsTopicWatchers" | "supportsScalableTopics">> = {
  UNSUBSCRIBE: 0,
  CLOSE_PRODUCER: 0,
  CLOSE_CONSUMER: 0,
  SUBSCRIBE: 2, // Any consumer may send REDELIVER_UNACKNOWLEDGED_MESSAGES.
  PRODUCER: 6, // Every SEND has a checksum.
  LOOKUP: 7,
  PARTITIONED_METADATA: 7,
  CONSUMER_STATS: 8,
  GET_LAST_MESSAGE_ID: 12,
  GET_TOPICS_OF_NAMESPACE: 12,
  GET_OR_CREATE_SCHEMA: 15,
  ACK: 17, // With a request id.
  TC_CLIENT_CONNECT_REQUEST: 19,
  // The protocol assigns no version to these commands. The numbers are lower bounds.
  SEEK: 9,
  GET_SCHEMA: 12,
  NEW_TXN: 15,
  ADD_PARTITION_TO_TXN: 15,
  ADD_SUBSCRIPTION_TO_TXN: 15,
  END_TXN: 15,
  // Brokers can turn watchers off, so the feature flag decides.
  WATCH_TOPIC_LIST: "supportsTopicWatchers",
  WATCH_TOPIC_LIST_CLOSE: "supportsTopicWatchers",
  SCALABLE_TOPIC_SUBSCRIBE: "supportsScalableTopics",
  SCALABLE_TOPIC_UNSUBSCRIBE: "supportsScalableTopics",
};

const REQUIREMENTS = { ...REQUESTS, PING: 1, Key_Shared: 14 };

/** Whether the broker understands a command or feature. */
export function supports(broker: Broker, feature: RequestType | "PING" | "Key_Shared"): boolean {
  const required = REQUIREMENTS[feature];
  return typeof required === "number" ? broker.protocolVersion >= required : broker.features[required] === true;
}

/** Explains why a request must not be sent to this broker. Returns undefined if it may be sent. */
export function whyUnsupported(broker: Broker, type: RequestType, body: object): string | undefined {
  if (type === "PRODUCER") {
    // An older broker would ignore the mode and admit other producers.
    const mode = (body as CommandProducer).producerAccessMode ?? ProducerAccessMode.Shared;
    if (mode === ProducerAccessMode.ExclusiveWithFencing && !hasFeatureFlags(broker)) {
      return 'accessMode "ExclusiveWithFencing" requires Pulsar 2.11 or newer';
    }
    if (mode !== ProducerAccessMode.Shared && broker.protocolVersion < 17)
      return "accessMode requires Pulsar 2.8 or newer";
  }
  const isKeyShared = type === "SUBSCRIBE" && (body as CommandSubscribe).subType === SubType.Key_Shared;
  const feature = isKeyShared ? "Key_Shared" : type;
  if (supports(broker, feature)) return undefined;
  const required = REQUIREMENTS[feature];
  if (typeof required !== "number") return `the broker does not support ${feature}`;
  const name = feature === "ACK" ? "an acknowledgement receipt" : feature;
  return `${name} requires protocol version ${required}, but the broker has version ${broker.protocolVersion}`;
}

/** Whether a request is an ACK that is still useful without its receipt. A transaction needs it to detect conflicts. */
export function isPlainAck(type: RequestType, body: object): body is CommandAck {
  return type === "ACK" && (body as CommandAck).txnidLeastBits === undefined;
}
