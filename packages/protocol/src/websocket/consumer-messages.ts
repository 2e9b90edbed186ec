import { fromBase64 } from "../base64/base64.ts";
import { ProtocolError } from "../errors.ts";
import { isRecord } from "../internal/type-guards.ts";
import { type JsonObject, parseJsonObject, parseLeadingObject, scalarText, textMap } from "./json-fields.ts";

/** How a message was encrypted, for sessions with `cryptoFailureAction=CONSUME`. */
export interface EncryptionContextJson {
  readonly keys: Readonly<
    Record<string, { readonly keyValue: string; readonly metadata?: Readonly<Record<string, string>> | undefined }>
  >;
  /** Base64 of the initialisation vector. */
  readonly param: string;
  readonly compressionType?: string | undefined;
  readonly uncompressedMessageSize?: number | undefined;
  /** Number of messages in the batch, or null if not batched. */
  readonly batchSize?: number | null | undefined;
}

/** A message delivered to a consumer or reader. */
export interface DeliveryJson {
  /** Entries that a reader of the Pulsewire gateway could not read. Apache Pulsar does not report them. */
  readonly skipped?: readonly string[] | undefined;
  /** Opaque base64. Send it back unchanged. */
  readonly messageId: string;
  /** Base64. */
  readonly payload: string;
  /** True for a null value, whose payload is empty. Only the Pulsewire gateway sends it, with `reportNull=true`. */
  readonly isNull?: boolean | undefined;
  /** True if the topic's definition rejects the value, so the payload is empty. Only the Pulsewire gateway sends it. */
  readonly isInvalid?: boolean | undefined;
  /** Identifies the binary schema with which the Pulsewire gateway has changed the payload, as to hide a field. */
  readonly schemaHash?: number | undefined;
  readonly properties: Readonly<Record<string, string>>;
  /** ISO date-time with offset. */
  readonly publishTime: string;
  readonly redeliveryCount: number;
  /** ISO date-time with offset. */
  readonly eventTime?: string | undefined;
  readonly encryptionContext?: EncryptionContextJson | undefined;
  readonly key?: string | undefined;
}

/** A message or reply received by a consumer or reader. */
export type SessionMessage =
  | { readonly kind: "message"; readonly message: DeliveryJson }
  | { readonly kind: "end-of-topic"; readonly endOfTopic: boolean };

/** A command sent by a consumer or reader. */
export type ConsumerCommand =
  | { readonly kind: "acknowledge"; readonly messageId: string }
  | { readonly kind: "negative-acknowledge"; readonly messageId: string }
  | { readonly kind: "permit"; readonly permitMessages: number }
  | { readonly kind: "is-end-of-topic" }
  | { readonly kind: "unsubscribe" };

/**
 * A command sent by a reader. Anything except `isEndOfTopic` confirms one message, or `count` of them. A reader may
 * send `{ type: "confirm", count: N }` only if a report with `start` had `countsConfirms: true`, as those of the
 * Pulsewire gateway do.
 */
export type ReaderCommand =
  { readonly kind: "confirm"; readonly count?: number | undefined } | { readonly kind: "is-end-of-topic" };

/** An invalid command. The service drops the connection (1006) or closes it with 1011. */
export interface CommandRefusal {
  readonly kind: "refused";
  readonly closeCode: 1006 | 1011;
  readonly reason: string;
}

/** Serialises a consumer command. */
export function formatConsumerCommand(command: ConsumerCommand): string {
  switch (command.kind) {
    case "acknowledge":
      return JSON.stringify({ messageId: command.messageId });
    case "negative-acknowledge":
      return JSON.stringify({ type: "negativeAcknowledge", messageId: command.messageId });
    case "permit":
      return JSON.stringify({ type: "permit", permitMessages: command.permitMessages });
    case "is-end-of-topic":
      return JSON.stringify({ type: "isEndOfTopic" });
    case "unsubscribe":
      return JSON.stringify({ type: "unsubscribe" });
  }
}

/** Parses a command like Pulsar's WebSocket service: a missing or unknown `type` means an acknowledgement. */
export function parseConsumerCommand(text: string): ConsumerCommand | CommandRefusal {
  const json = parseLeadingObject(text);
  if (json === undefined) return notAnObject(text);
  switch (json["type"]) {
    case "isEndOfTopic":
      return { kind: "is-end-of-topic" };
    case "unsubscribe":
      return { kind: "unsubscribe" };
    case "permit":
      return permitOf(json["permitMessages"]);
    case "negativeAcknowledge":
      return idCommand("negative-acknowledge", json);
    default:
      return idCommand("acknowledge", json);
  }
}

/** Parses a reader command. Its `messageId` is ignored. */
export function parseReaderCommand(text: string): ReaderCommand | CommandRefusal {
  const json = parseLeadingObject(text);
  if (json === undefined) return notAnObject(text);
  const { type, count, permitMessages = 0 } = json as Readonly<Record<string, unknown>>;
  if (type === "isEndOfTopic") return { kind: "is-end-of-topic" };
  if (type === "confirm" && typeof count === "number" && count >= 1)
    return { kind: "confirm", count: Math.trunc(count) };
  const permit = permitOf(permitMessages);
  return permit.kind === "refused" ? permit : { kind: "confirm" };
}

function notAnObject(text: string): CommandRefusal {
  return text.trim() === "null"
    ? { kind: "refused", closeCode: 1011, reason: "null" }
    : { kind: "refused", closeCode: 1006, reason: "not a JSON object" };
}

function permitOf(value: unknown): ConsumerCommand | CommandRefusal {
  const count = typeof value === "number" ? value : Number(scalarText(value) ?? Number.NaN);
  if (!Number.isFinite(count)) return { kind: "refused", closeCode: 1006, reason: "permitMessages must be a number" };
  return { kind: "permit", permitMessages: Math.trunc(count) };
}

function idCommand(kind: "acknowledge" | "negative-acknowledge", json: JsonObject): ConsumerCommand | CommandRefusal {
  const value = json["messageId"] ?? undefined;
  if (value === undefined) return { kind: "refused", closeCode: 1011, reason: "messageId is missing" };
  const messageId = scalarText(value);
  if (messageId === undefined) return { kind: "refused", closeCode: 1006, reason: "messageId must be a string" };
  if (fromBase64(messageId) === undefined)
    return { kind: "refused", closeCode: 1011, reason: "messageId is not valid base64" };
  return { kind, messageId };
}

/** Serialises a message for a consumer or reader, omitting undefined fields. */
export function formatDelivery(message: DeliveryJson): string {
  return JSON.stringify(message);
}

/** Serialises the reply to `isEndOfTopic`. */
export function formatEndOfTopic(endOfTopic: boolean): string {
  return JSON.stringify({ endOfTopic });
}

/**
 * Parses a message or reply sent to a consumer or reader.
 *
 * @throws ProtocolError `INVALID_WEBSOCKET_MESSAGE` if it is neither
 */
export function parseSessionMessage(text: string): SessionMessage {
  const json = parseJsonObject(text);
  if (json === undefined) throw new ProtocolError("INVALID_WEBSOCKET_MESSAGE", "not a JSON object");
  const { endOfTopic } = json as { readonly endOfTopic?: unknown };
  // Pulsar's documentation shows a string, but the service sends a boolean.
  if (endOfTopic !== undefined)
    return { kind: "end-of-topic", endOfTopic: endOfTopic === true || endOfTopic === "true" };
  return { kind: "message", message: deliveryOf(json) };
}

function deliveryOf(json: JsonObject): DeliveryJson {
  const {
    messageId,
    payload,
    publishTime,
    redeliveryCount = 0,
    eventTime,
    key,
    schemaHash,
  } = json as Record<string, unknown>;
  if (typeof messageId !== "string") throw missing("messageId");
  if (typeof payload !== "string") throw missing("payload");
  if (typeof publishTime !== "string") throw missing("publishTime");
  const context = json["encryptionContext"] ?? undefined;
  return {
    messageId,
    payload,
    properties: textMap(json["properties"] ?? {}) ?? {},
    publishTime,
    redeliveryCount: typeof redeliveryCount === "number" ? redeliveryCount : 0,
    ...(json["isNull"] === true ? { isNull: true } : {}),
    ...(json["isInvalid"] === true ? { isInvalid: true } : {}),
    ...(typeof schemaHash === "number" ? { schemaHash } : {}),
    ...(typeof eventTime === "string" ? { eventTime } : {}),
    ...(context === undefined ? {} : { encryptionContext: encryptionContextOf(context) }),
    ...(typeof key === "string" ? { key } : {}),
  };
}

function encryptionContextOf(value: unknown): EncryptionContextJson {
  if (!isRecord(value) || !isRecord(value["keys"])) throw missing("encryptionContext.keys");
  const keys: [string, { readonly keyValue: string; readonly metadata: Readonly<Record<string, string>> }][] = [];
  for (const [name, key] of Object.entries(value["keys"])) {
    if (!isRecord(key) || typeof key["keyValue"] !== "string") throw missing("encryptionContext.keys.keyValue");
    keys.push([name, { keyValue: key["keyValue"], metadata: textMap(key["metadata"] ?? {}) ?? {} }]);
  }
  const { param, compressionType, uncompressedMessageSize, batchSize } = value as Record<string, unknown>;
  if (typeof param !== "string") throw missing("encryptionContext.param");
  return {
    keys: Object.fromEntries(keys),
    param,
    compressionType: scalarText(compressionType),
    uncompressedMessageSize: Number(scalarText(uncompressedMessageSize) ?? 0),
    batchSize: typeof batchSize === "number" ? batchSize : null,
  };
}

function missing(name: string): ProtocolError {
  return new ProtocolError("INVALID_WEBSOCKET_MESSAGE", `message is missing ${name}`);
}
