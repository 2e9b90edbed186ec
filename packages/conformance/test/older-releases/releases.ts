import type { FeatureFlags } from "@pulsewire/protocol";

/** Field names by command, or by the name of a nested message. */
type Fields = Readonly<Record<string, string>>;

export interface Release {
  readonly version: string;
  readonly protocolVersion: number;
  readonly featureFlags?: FeatureFlags;
  /** The commands and fields from clients that this release added. */
  readonly added: Fields;
  /** The fields in responses that this release added. */
  readonly addedToResponses?: Fields;
  /** Fields of later releases that announce the same. A client must send them to both, and this release ignores them. */
  readonly ignored?: Fields;
}

/** From the protocol classes and `Commands.newConnected` in each release's pulsar-common jar. Omits transactions. */
export const RELEASES: readonly Release[] = [
  {
    version: "2.5.2",
    protocolVersion: 15,
    added: {
      PING: "",
      PONG: "",
      LOOKUP: "topic requestId authoritative",
      PARTITIONED_METADATA: "topic requestId",
      GET_TOPICS_OF_NAMESPACE: "requestId namespace mode",
      GET_SCHEMA: "requestId topic schemaVersion",
      GET_OR_CREATE_SCHEMA: "requestId topic schema",
      PRODUCER: "topic producerId requestId producerName encrypted metadata schema epoch userProvidedProducerName",
      SEND: "producerId sequenceId numMessages highestSequenceId",
      CLOSE_PRODUCER: "producerId requestId",
      SUBSCRIBE: `topic subscription subType consumerId requestId consumerName priorityLevel durable startMessageId metadata
        readCompacted schema initialPosition replicateSubscriptionState forceTopicCreation startMessageRollbackDurationSec
        keySharedMeta`,
      FLOW: "consumerId messagePermits",
      ACK: "consumerId ackType messageId validationError properties",
      REDELIVER_UNACKNOWLEDGED_MESSAGES: "consumerId messageIds",
      SEEK: "consumerId requestId messageId messagePublishTime",
      GET_LAST_MESSAGE_ID: "consumerId requestId",
      CONSUMER_STATS: "requestId consumerId",
      UNSUBSCRIBE: "consumerId requestId",
      CLOSE_CONSUMER: "consumerId requestId",
      MessageIdData: "ledgerId entryId partition batchIndex",
      KeySharedMeta: "keySharedMode hashRanges",
      MessageMetadata: `producerName sequenceId publishTime properties replicatedFrom partitionKey replicateTo compression
        uncompressedSize numMessagesInBatch eventTime encryptionKeys encryptionAlgo encryptionParam schemaVersion
        partitionKeyB64Encoded orderingKey deliverAtTime markerType highestSequenceId`,
    },
  },
  {
    version: "2.6.4",
    protocolVersion: 15,
    added: {
      LOOKUP: "advertisedListenerName",
      SEND: "isChunk",
      MessageIdData: "ackSet",
      KeySharedMeta: "allowOutOfOrderDelivery",
      MessageMetadata: "nullValue uuid numChunksFromMsg totalChunkMsgSize chunkId nullPartitionKey",
    },
    addedToResponses: { MESSAGE: "ackSet" },
  },
  {
    version: "2.7.5",
    protocolVersion: 15,
    added: { ACK: "requestId", MessageIdData: "batchSize" },
    addedToResponses: { GET_LAST_MESSAGE_ID_RESPONSE: "consumerMarkDeletePosition" },
  },
  {
    version: "2.8.4",
    protocolVersion: 17,
    added: { PRODUCER: "producerAccessMode topicEpoch", SEND: "marker" },
    addedToResponses: { PRODUCER_SUCCESS: "topicEpoch producerReady" },
  },
  {
    version: "2.9.3",
    protocolVersion: 19,
    added: { PRODUCER: "txnEnabled" },
    // From 2.10.
    ignored: {
      PRODUCER: "initialSubscriptionName",
      SUBSCRIBE: "subscriptionProperties consumerEpoch",
      REDELIVER_UNACKNOWLEDGED_MESSAGES: "consumerEpoch",
    },
  },
  {
    version: "2.11.4",
    protocolVersion: 19,
    featureFlags: { supportsTopicWatchers: true },
    added: {
      PRODUCER: "initialSubscriptionName",
      SUBSCRIBE: "subscriptionProperties consumerEpoch",
      REDELIVER_UNACKNOWLEDGED_MESSAGES: "consumerEpoch",
      GET_TOPICS_OF_NAMESPACE: "topicsPattern topicsHash",
      WATCH_TOPIC_LIST: "requestId watcherId namespace topicsPattern topicsHash",
      WATCH_TOPIC_LIST_CLOSE: "requestId watcherId",
      MessageIdData: "firstChunkMessageId",
    },
    addedToResponses: { MESSAGE: "consumerEpoch", GET_TOPICS_OF_NAMESPACE_RESPONSE: "filtered topicsHash changed" },
  },
  {
    version: "3.0.7",
    protocolVersion: 21,
    featureFlags: { supportsTopicWatchers: true, supportsGetPartitionedMetadataWithoutAutoCreation: true },
    added: { PARTITIONED_METADATA: "metadataAutoCreationEnabled", SEND: "messageId", Schema: "AutoConsume" },
    // From 4.0 at the latest.
    ignored: { LOOKUP: "properties", UNSUBSCRIBE: "force" },
  },
];
