import { fromBase64 } from "../base64/base64.ts";
import { ProtocolError } from "../errors.ts";
import { isRecord } from "../internal/type-guards.ts";
import { formatSendResult, readSendResult, WEBSOCKET_ERRORS, type WebSocketErrorCode } from "./error-code.ts";
import {
  type JsonObject,
  parseJsonObject,
  parseLeadingObject,
  quoteNumbers,
  scalarText,
  textMap,
} from "./json-fields.ts";
import { parseTimestamp } from "./timestamp.ts";

const STRING_FIELDS = ["payload", "context", "key", "eventTime", "encryptionParam", "compressionType"] as const;
const NUMBER_FIELDS = ["deliverAfterMs", "deliverAt", "uncompressedMessageSize"] as const;
/** A number that `String()` may print differently. */
const INEXACT_NUMBER = /:\s*(?:-0|-?\d{16}|-?\d+[.eE])/;
const NO_PROPERTIES: Readonly<Record<string, string>> = /* @__PURE__ */ Object.freeze({});

/** A publish request. */
export interface PublishJson {
  /** Base64. May be empty. */
  readonly payload: string;
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Echoed in the reply, except for code 3. */
  readonly context?: string | undefined;
  readonly key?: string | undefined;
  readonly replicationClusters?: readonly string[] | undefined;
  /** ISO date-time with offset or Z. */
  readonly eventTime?: string | undefined;
  /** Delivery delay. Ignored unless positive. */
  readonly deliverAfterMs?: number | undefined;
  /** Delivery time in epoch milliseconds. Ignored unless positive. */
  readonly deliverAt?: number | undefined;
  /** Base64 of the initialisation vector, on a session with client-side encryption. */
  readonly encryptionParam?: string | undefined;
  /** Must be set together with `uncompressedMessageSize`. */
  readonly compressionType?: string | undefined;
  readonly uncompressedMessageSize?: number | undefined;
}

/** A parsed publish request. */
export interface Publish extends Omit<PublishJson, "payload" | "eventTime" | "properties" | "encryptionParam"> {
  readonly kind: "publish";
  readonly payload: Uint8Array;
  readonly properties: Readonly<Record<string, string>>;
  /** Epoch milliseconds. */
  readonly eventTimeMs?: number | undefined;
  readonly encryptionParam?: Uint8Array | undefined;
}

/** An invalid publish request, with the error code and any context to echo in the reply. */
export interface PublishRefusal {
  readonly kind: "refused";
  readonly code: 3 | 7;
  readonly reason: string;
  readonly context?: string | undefined;
}

/** An invalid publish request that closes the session with 1011. */
export interface PublishFatal {
  readonly kind: "fatal";
  readonly reason: string;
}

/** The reply to a publish. `errorCode` and `schemaVersion` are unused and always 0. */
export interface ReceiptJson {
  readonly result: string;
  readonly messageId?: string | undefined;
  readonly errorMsg?: string | undefined;
  readonly context?: string | undefined;
  readonly errorCode: 0;
  readonly schemaVersion: 0;
}

/** A parsed publish reply. */
export type Receipt =
  | { readonly kind: "ok"; readonly messageId: string; readonly context?: string | undefined }
  | {
      readonly kind: "error";
      readonly code: WebSocketErrorCode;
      readonly message: string;
      readonly context?: string | undefined;
    };

/** Serialises a publish request, omitting undefined fields. */
export function formatPublish(publish: PublishJson): string {
  return JSON.stringify(publish);
}

/** Parses a publish request like Pulsar's WebSocket service, which ignores unknown fields. */
export function parsePublish(text: string): Publish | PublishRefusal | PublishFatal {
  // Pulsar treats `null` as an empty object.
  const json = text.trim() === "null" ? {} : parseLeadingObject(text);
  if (json === undefined) return malformed("not a JSON object");
  const defect = findTypeError(json);
  if (defect !== undefined) return defect;
  const strings = withNumbersAsWritten(json, text);
  const context = scalarText(strings["context"]);
  const echo = context === undefined ? {} : { context };
  const payload = fromBase64(scalarText(strings["payload"]) ?? "?");
  if (payload === undefined) return invalid("payload is missing or not valid base64", echo);
  const eventTimeText = json["eventTime"] ?? undefined;
  const eventTimeMs = typeof eventTimeText === "string" ? parseTimestamp(eventTimeText) : undefined;
  if (eventTimeText !== undefined && eventTimeMs === undefined) {
    return invalid("eventTime must be an ISO date-time with an offset", echo);
  }
  const ivText = json["encryptionParam"] ?? undefined;
  const encryptionParam = typeof ivText === "string" ? fromBase64(ivText) : undefined;
  if (ivText !== undefined && encryptionParam === undefined)
    return invalid("encryptionParam is not valid base64", echo);
  const compressionType = scalarText(json["compressionType"]);
  const uncompressedMessageSize = numberOf(json["uncompressedMessageSize"]);
  // Hot path: list the fields instead of spreading.
  return {
    kind: "publish",
    payload,
    properties: textMap(strings["properties"] ?? NO_PROPERTIES) ?? NO_PROPERTIES,
    context,
    key: scalarText(strings["key"]),
    replicationClusters: (json["replicationClusters"] ?? undefined) as readonly string[] | undefined,
    eventTimeMs,
    deliverAfterMs: numberOf(json["deliverAfterMs"]),
    deliverAt: numberOf(json["deliverAt"]),
    encryptionParam,
    compressionType,
    uncompressedMessageSize,
  };
}

/** Serialises the reply to a successful publish. */
export function formatReceipt(messageId: string, context: string | undefined): string {
  const receipt: ReceiptJson = { result: formatSendResult(), messageId, context, errorCode: 0, schemaVersion: 0 };
  return JSON.stringify(receipt);
}

/** Serialises the reply to a failed publish. */
export function formatSendError(code: WebSocketErrorCode, message: string, context: string | undefined): string {
  const receipt: ReceiptJson = {
    result: formatSendResult(code),
    errorMsg: message,
    context: code === 3 ? undefined : context,
    errorCode: 0,
    schemaVersion: 0,
  };
  return JSON.stringify(receipt);
}

/**
 * Parses the reply to a publish.
 *
 * @throws ProtocolError `INVALID_WEBSOCKET_MESSAGE` if it is malformed
 */
export function parseReceipt(text: string): Receipt {
  const json = parseJsonObject(text);
  const result = json?.["result"];
  if (json === undefined || typeof result !== "string") {
    throw new ProtocolError("INVALID_WEBSOCKET_MESSAGE", "invalid publish reply");
  }
  const context = scalarText(json["context"]);
  const echo = context === undefined ? {} : { context };
  const code = readSendResult(result);
  if (code !== undefined) {
    return { kind: "error", code, message: scalarText(json["errorMsg"]) ?? WEBSOCKET_ERRORS[code], ...echo };
  }
  const messageId = json["messageId"];
  if (typeof messageId !== "string") {
    throw new ProtocolError("INVALID_WEBSOCKET_MESSAGE", "publish reply is missing messageId");
  }
  return { kind: "ok", messageId, ...echo };
}

/** Where Pulsar expects a string, it takes a number's own characters, so `1.50` and long integers are unchanged. */
function withNumbersAsWritten(json: JsonObject, text: string): JsonObject {
  const { payload, context, key, properties } = json;
  let hasNumber = typeof payload === "number" || typeof context === "number" || typeof key === "number";
  if (isRecord(properties)) for (const name in properties) hasNumber ||= typeof properties[name] === "number";
  return hasNumber && INEXACT_NUMBER.test(text) ? (parseLeadingObject(quoteNumbers(text)) ?? json) : json;
}

/** Returns an error for the first field with an invalid type. */
function findTypeError(json: JsonObject): PublishRefusal | PublishFatal | undefined {
  const properties = json["properties"] ?? undefined;
  if (properties !== undefined) {
    if (!isRecord(properties)) return malformed("properties must be an object");
    if (Object.values(properties).includes(null)) return { kind: "fatal", reason: "null value in properties" };
    if (textMap(properties) === undefined) return malformed("property values must be strings");
  }
  const clusters = json["replicationClusters"] ?? undefined;
  if (clusters !== undefined) {
    if (!Array.isArray(clusters)) return malformed("replicationClusters must be an array");
    if (clusters.includes(null)) return { kind: "fatal", reason: "null value in replicationClusters" };
    if (!clusters.every((cluster) => typeof cluster === "string"))
      return malformed("replicationClusters must contain only strings");
  }
  for (const name of STRING_FIELDS) {
    const value = json[name] ?? undefined;
    if (value !== undefined && scalarText(value) === undefined) return malformed(`${name} must be a string`);
  }
  for (const name of NUMBER_FIELDS) {
    const value = json[name] ?? undefined;
    if (value !== undefined && numberOf(value) === undefined) return malformed(`${name} must be a number`);
  }
  return undefined;
}

function numberOf(value: unknown): number | undefined {
  if (typeof value === "number") return Math.trunc(value);
  return typeof value === "string" && /^-?\d{1,15}$/.test(value) ? Number(value) : undefined;
}

function malformed(reason: string): PublishRefusal {
  return { kind: "refused", code: 3, reason };
}

function invalid(reason: string, echo: { readonly context?: string }): PublishRefusal {
  return { kind: "refused", code: 7, reason, ...echo };
}
