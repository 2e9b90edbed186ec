// The WebSocket API's wire format, for clients and servers. Browser-safe: imports no Node modules or codecs.

export { fromBase64, toBase64 } from "../base64/base64.ts";
export type { ProtocolErrorCode, ProtocolErrorOptions } from "../errors.ts";
export { ProtocolError } from "../errors.ts";
export { parseBoundedJson } from "../limits/bounded-json.ts";
export { checkDecodedSize, HEAP_BYTES } from "../limits/decoded-size.ts";
export type { MessageIdFields, MessageIdJson } from "../message-id/message-id.ts";
export { MessageId } from "../message-id/message-id.ts";
export type { KeyValueBytes } from "../schema-info/key-value-schema.ts";
export type { Schema, SchemaDecoder } from "../schema-info/schema.ts";
export type { SchemaInfo } from "../schema-info/schema-info.ts";
export type { SchemaType } from "../schema-info/schema-type.ts";
export type {
  CommandRefusal,
  ConsumerCommand,
  DeliveryJson,
  EncryptionContextJson,
  ReaderCommand,
  SessionMessage,
} from "./consumer-messages.ts";
export {
  formatConsumerCommand,
  formatDelivery,
  formatEndOfTopic,
  parseConsumerCommand,
  parseReaderCommand,
  parseSessionMessage,
} from "./consumer-messages.ts";
export { KEY_GROUPS_CONTEXT, KEY_GROUPS_PROBE, KEY_GROUPS_REPLY } from "./definition-probe.ts";
export type { EncryptionKeys, WrappedKeyJson } from "./encryption-keys.ts";
export { parseEncryptionKeys } from "./encryption-keys.ts";
export type { ConsumerParameters, ProducerParameters, ReaderParameters } from "./endpoint-parameters.ts";
export {
  CONSUMER_PARAMETERS,
  MAX_RECEIVER_QUEUE_SIZE,
  PRODUCER_PARAMETERS,
  parseConsumerParameters,
  parseProducerParameters,
  parseReaderParameters,
  READER_PARAMETERS,
} from "./endpoint-parameters.ts";
export type { EndpointDomain, EndpointRefusal, EndpointTopic, WebSocketEndpoint } from "./endpoint-path.ts";
export { endpointTopicName, formatEndpointPath, parseEndpointPath, parseTopicSelection } from "./endpoint-path.ts";
export type { WebSocketErrorCode } from "./error-code.ts";
export { formatSendResult, readSendResult, WEBSOCKET_ERRORS } from "./error-code.ts";
export {
  DEFAULT_KEEP_ALIVE_MS,
  KEEP_ALIVE_PARAMETER,
  LAST_PART_PREFIX,
  PART_PREFIX,
  PINGS_PER_KEEP_ALIVE,
  SESSION_PARAMETER,
} from "./live-session.ts";
export {
  FORBIDDEN_CLOSE_CODE,
  formatReaderStart,
  MAX_AGE_CLOSE_CODE,
  UNAUTHENTICATED_CLOSE_CODE,
} from "./max-session-age.ts";
export { MISSING_UPGRADE } from "./missing-upgrade.ts";
export type { Publish, PublishFatal, PublishJson, PublishRefusal, Receipt, ReceiptJson } from "./producer-messages.ts";
export { formatPublish, formatReceipt, formatSendError, parsePublish, parseReceipt } from "./producer-messages.ts";
export type { ParameterDefinition, ParameterTable, ParameterValues } from "./query-parameters.ts";
export { formatParameters, parseParameters } from "./query-parameters.ts";
export { parseSessionNames, type SessionNames } from "./session-names.ts";
export { formatTimestamp, parseTimestamp } from "./timestamp.ts";
