import { isUtf8 } from "node:buffer";
import type { Schema, SchemaType } from "@pulsewire/client";
import { isJsonSchema } from "@pulsewire/client/internal";
import type { Request } from "express";
import { declaresJson, withUtf8 } from "../http/charset.ts";
import { isObject } from "../option-reader.ts";
import { knownBytes } from "./raw-body.ts";
import { declaredLength, isEmptyObject } from "./request-body.ts";

const JSON_TYPE = "application/json";
const BINARY_TYPE = "application/octet-stream";
const PLAIN_JSON = /^application\/json\s*(;|$)/i;

const SCHEMA_TYPES: Readonly<Partial<Record<SchemaType, string>>> = {
  AVRO: "application/avro",
  PROTOBUF: "application/x-protobuf",
  PROTOBUF_NATIVE: "application/x-protobuf",
};

/**
 * Returns the media type of the payload that a route stores for a value. That is the request's own wherever it still
 * applies, because it may be more specific.
 *
 * @param payload needed only if the schema {@link hasUnnamedFormat}
 */
export function contentTypeOf(
  request: Request,
  value: unknown,
  schema: Schema<unknown> | undefined,
  payload: Uint8Array | undefined,
): string | undefined {
  if (schema !== undefined && isJsonSchema(schema)) return jsonType(request, value);
  if (schema === undefined || schema.info?.type === "STRING") {
    if (typeof value === "string") return textType(request, value);
    return value instanceof Uint8Array ? bytesType(request, value, value) : jsonType(request, value);
  }
  if (payload !== undefined && hasUnnamedFormat(schema)) return bytesType(request, payload, value);
  return SCHEMA_TYPES[schema.info?.type ?? "NONE"] ?? BINARY_TYPE;
}

/** Whether only the payload shows what a schema writes. */
export function hasUnnamedFormat(schema: Schema<unknown>): boolean {
  return !isJsonSchema(schema) && ["NONE", "KEY_VALUE"].includes(schema.info?.type ?? "NONE");
}

function jsonType(request: Request, value: unknown): string {
  const type = request.headers["content-type"] ?? JSON_TYPE;
  return PLAIN_JSON.test(type) || (declaresJson(request) && hasWholeBody(request, value)) ? withUtf8(type) : JSON_TYPE;
}

/** A type such as `application/cloudevents+json` still describes a validator's copy of the body, but not a part of it. */
function hasWholeBody(request: Request, value: unknown): boolean {
  const { body } = request;
  if (value === body || value === knownBytes(request)) return true;
  if (!isObject(body) || body instanceof Uint8Array) return false;
  return Object.keys(body).every((field) => field in Object(value));
}

function textType(request: Request, text: string): string | undefined {
  const type = request.headers["content-type"];
  // `express.json({ strict: false })` also gives strings, which are stored without their quotes.
  if (declaresJson(request)) {
    if (isJson(text)) return jsonType(request, text);
  } else if (text === request.body || text === Reflect.get(request, "rawBody") || isBody(request, Buffer.from(text))) {
    return type && withUtf8(type);
  } else if (/^\s*[[{]/.test(text) && isJson(text)) return JSON_TYPE;
  return "text/plain; charset=utf-8";
}

function bytesType(request: Request, bytes: Uint8Array, value: unknown): string | undefined {
  if (isBody(request, bytes)) return request.headers["content-type"];
  if (!isUtf8(bytes)) return BINARY_TYPE;
  const text = new TextDecoder().decode(bytes);
  if (text === request.body || text === Reflect.get(request, "rawBody")) return textType(request, text);
  return isJson(text) ? jsonType(request, value) : BINARY_TYPE;
}

function isBody(request: Request, bytes: Uint8Array): boolean {
  const known = knownBytes(request);
  if (known !== undefined) return known === bytes || known.equals(bytes);
  // Without a parser, a `body` function may have read the stream itself.
  const isStreamed = request.readableEnded && (request.body === undefined || isEmptyObject(request.body));
  const length = declaredLength(request);
  return isStreamed && (length === undefined ? !request.is("multipart") : length === bytes.length);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
