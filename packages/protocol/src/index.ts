// biome-ignore-all assist/source/organizeImports: grouped by subject

// Errors and 64-bit values
export { ProtocolError } from "./errors.ts";
export type { ProtocolErrorCode, ProtocolErrorOptions } from "./errors.ts";
export { compareInt64, toBigInt, toInt64 } from "./int64/int64.ts";
export type { Int64 } from "./int64/int64.ts";

// Names and addresses
export { NamespaceName } from "./topic/namespace-name.ts";
export { topicListHash } from "./topic/topic-list-hash.ts";
export { TopicName } from "./topic/topic-name.ts";
export type { TopicDomain } from "./topic/topic-name.ts";
export { formatServiceUrl, parseServiceUrl } from "./service-url/service-url.ts";
export type { ServiceHost, ServiceUrl, ServiceUrlScheme } from "./service-url/service-url.ts";
export { boostHash } from "./hashing/boost-hash.ts";
export { javaStringHash } from "./hashing/java-string-hash.ts";
export { murmur3Hash32 } from "./hashing/murmur3.ts";

// Message ids and acknowledgements
export { MessageId } from "./message-id/message-id.ts";
export type { MessageIdFields, MessageIdJson } from "./message-id/message-id.ts";
export { AckSet } from "./ack-set/ack-set.ts";

// Frames
export { FrameDecoder } from "./frame/frame-decoder.ts";
export type { FrameDecoderOptions, FrameView } from "./frame/frame-decoder.ts";
export { readPayloadPart, verifyChecksum } from "./frame/payload-part.ts";
export type { PayloadPart } from "./frame/payload-part.ts";
export { crc32c } from "./checksum/crc32c.ts";

// Commands
export type { Command, CommandBodies, CommandType } from "./command/command.ts";
export { decodeCommand } from "./command/decode-command.ts";
export { encodeCommand } from "./command/encode-command.ts";
export {
  AckType,
  InitialPosition,
  KeySharedMode,
  LookupType,
  MigratedResourceType,
  PartitionedMetadataLookupType,
  ProducerAccessMode,
  ProtocolVersion,
  ScalableConsumerType,
  SegmentState,
  ServerError,
  serverErrorName,
  SubType,
  TopicsMode,
  TxnAction,
  ValidationError,
} from "./command/enums.ts";

// Entries: metadata, batches, chunks, markers
export { decodeEntry } from "./entry/decode-entry.ts";
export type { Entry } from "./entry/decode-entry.ts";
export { encodeMessageFrame } from "./entry/message-frame.ts";
export { encodeSendFrame } from "./entry/send-frame.ts";
export { decodeBrokerEntryMetadata, encodeBrokerEntryMetadata } from "./metadata/broker-entry-metadata.ts";
export { decodeMessageMetadata } from "./metadata/message-metadata-decoder.ts";
export { encodeMessageMetadata, sizeofMessageMetadata } from "./metadata/message-metadata-encoder.ts";
export { BatchReader } from "./batch/batch-reader.ts";
export { BatchWriter } from "./batch/batch-writer.ts";
export type { BatchPayload } from "./batch/batch-writer.ts";
export type { SingleMessageFields } from "./batch/single-message-metadata.ts";
export { isMarker, MarkerType } from "./markers/marker-type.ts";

// Payloads: compression and encryption
export { compressionTypeFromWire, compressionTypeToWire } from "./compression/codec.ts";
export type { CompressionCodec, CompressionType } from "./compression/codec.ts";
export { decompressedSizeBound, decompressPayload, isFramedPayload } from "./compression/payload.ts";
export { compressionRegistry } from "./compression/registry.ts";
export type { CompressionRegistry } from "./compression/registry.ts";
export { readEncryptionPrivateKey, readEncryptionPublicKey, unwrapDataKey, wrapDataKey } from "./crypto/data-key.ts";
export {
  createDataKey,
  createEncryptionIv,
  decryptPayload,
  encryptPayload,
} from "./crypto/payload-cipher.ts";

// Schemas
export type { KeyValueBytes, KeyValueEncodingType } from "./schema-info/key-value-schema.ts";
export type { Schema, SchemaDecoder } from "./schema-info/schema.ts";
export type { SchemaInfo } from "./schema-info/schema-info.ts";
export type { SchemaType } from "./schema-info/schema-type.ts";
export { schemaVersionFromBytes, schemaVersionToBytes } from "./schema-info/schema-version.ts";
export { schemaInfoFromWire, schemaInfoToWire } from "./schema-info/wire-schema.ts";

// Generated protobuf message types
export type {
  AuthData,
  BrokerEntryMetadata,
  CommandAck,
  CommandAckResponse,
  CommandActiveConsumerChange,
  CommandAddPartitionToTxn,
  CommandAddPartitionToTxnResponse,
  CommandAddSubscriptionToTxn,
  CommandAddSubscriptionToTxnResponse,
  CommandAuthChallenge,
  CommandAuthResponse,
  CommandCloseConsumer,
  CommandCloseProducer,
  CommandConnect,
  CommandConnected,
  CommandConsumerStats,
  CommandConsumerStatsResponse,
  CommandEndTxn,
  CommandEndTxnOnPartition,
  CommandEndTxnOnPartitionResponse,
  CommandEndTxnOnSubscription,
  CommandEndTxnOnSubscriptionResponse,
  CommandEndTxnResponse,
  CommandError,
  CommandFlow,
  CommandGetLastMessageId,
  CommandGetLastMessageIdResponse,
  CommandGetOrCreateSchema,
  CommandGetOrCreateSchemaResponse,
  CommandGetSchema,
  CommandGetSchemaResponse,
  CommandGetTopicsOfNamespace,
  CommandGetTopicsOfNamespaceResponse,
  CommandLookupTopic,
  CommandLookupTopicResponse,
  CommandMessage,
  CommandNewTxn,
  CommandNewTxnResponse,
  CommandPartitionedTopicMetadata,
  CommandPartitionedTopicMetadataResponse,
  CommandPing,
  CommandPong,
  CommandProducer,
  CommandProducerSuccess,
  CommandReachedEndOfTopic,
  CommandRedeliverUnacknowledgedMessages,
  CommandScalableTopicAssignmentUpdate,
  CommandScalableTopicClose,
  CommandScalableTopicLookup,
  CommandScalableTopicSubscribe,
  CommandScalableTopicSubscribeResponse,
  CommandScalableTopicUnsubscribe,
  CommandScalableTopicUpdate,
  CommandSeek,
  CommandSend,
  CommandSendError,
  CommandSendReceipt,
  CommandSubscribe,
  CommandSuccess,
  CommandTcClientConnectRequest,
  CommandTcClientConnectResponse,
  CommandTopicMigrated,
  CommandUnsubscribe,
  CommandWatchScalableTopics,
  CommandWatchScalableTopicsClose,
  CommandWatchScalableTopicsUpdate,
  CommandWatchTcAssignments,
  CommandWatchTcAssignmentsClose,
  CommandWatchTcAssignmentsUpdate,
  CommandWatchTopicList,
  CommandWatchTopicListClose,
  CommandWatchTopicListSuccess,
  CommandWatchTopicUpdate,
  EncryptionKeys,
  FeatureFlags,
  IntRange,
  KeyLongValue,
  KeySharedMeta,
  KeyValue,
  MessageIdData,
  MessageMetadata,
  ScalableAssignedSegment,
  ScalableConsumerAssignment,
  ScalableTopicDAG,
  ScalableTopicsDiff,
  ScalableTopicsSnapshot,
  Schema as WireSchema,
  SegmentBrokerAddress,
  SegmentInfoProto,
  SingleMessageMetadata,
  Subscription,
  TcAssignment,
  TcAssignmentsSnapshot,
} from "./gen/pulsar-api.js";
