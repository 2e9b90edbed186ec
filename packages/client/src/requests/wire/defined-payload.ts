// Validates the payloads of a definition that the client's producers and consumers do not: replies, nulls and missing input.
import { type DefinitionParts, firstIssuesOf, isOwnException, partsOf, validate } from "@pulsewire/protocol/internal";
import { SchemaSerializationError } from "../../errors.ts";
import { failureMessageOf } from "../../faults/failure-reason.ts";
import type { Message } from "../../message.ts";
import { toSchemaError } from "../../producer/outgoing-message.ts";
import type { Schema } from "../../schema/schema.ts";
import { encodePayload, type Payload } from "./payload.ts";
import { PROPERTIES } from "./properties.ts";

const NULL = Buffer.from("null");
/** A registered symbol, because the error may come from another copy of this package. */
const INVALID_REPLY = Symbol.for("pulsewire.invalidReply");

/** Tells an invalid reply from an invalid input, which has the same code. */
export function isInvalidReply(error: Error): boolean {
  return INVALID_REPLY in error;
}

/** Whether a validator rejected a value. */
export function isInvalidValue(error: unknown): error is Error {
  return firstIssuesOf(error) !== undefined;
}

/** Returns an event's or request's value. A handler's type only includes null if the validator accepts it. */
export function decodeValue(message: Message<unknown>, parts: DefinitionParts): unknown {
  const { validator, maxValidationBytes, schema, reply } = parts;
  if (validator !== undefined && reply !== undefined && hasNoValue(message))
    return validate(validator, undefined, maxValidationBytes);
  if (message.value !== null || !message.isNull) return message.value;
  if (validator === undefined) throw new TypeError("the value is null");
  return schema.decode(NULL);
}

/**
 * Returns the value and properties to send a request's input with. No input travels as a null value, which any schema
 * accepts.
 *
 * @throws SchemaSerializationError if the request needs an input
 */
export function encodeInput(
  input: unknown,
  { validator, maxValidationBytes }: DefinitionParts,
): { readonly value: unknown; readonly properties: Payload["properties"] } {
  try {
    // The validator may have a default.
    const value =
      input === undefined && validator !== undefined ? validate(validator, undefined, maxValidationBytes) : input;
    return value === undefined ? { ...encodePayload(undefined), value: null } : { value, properties: {} };
  } catch (error) {
    throw toSchemaError(error);
  }
}

/** Encodes the value of an event or request that has no schema. @throws SchemaSerializationError */
export function encodeUntyped(value: unknown): Payload {
  try {
    return encodePayload(value);
  } catch (error) {
    throw toSchemaError(error);
  }
}

/** @throws TypeError if the reply is invalid */
export function encodeReply(value: unknown, schema: Schema<unknown>): Payload {
  try {
    return { value: schema.encode(value), properties: {} };
  } catch (error) {
    if (value !== undefined || isInvalidValue(error) || isOwnException(error)) throw error;
    // The validator accepts undefined, which has no JSON.
    return encodePayload(undefined);
  }
}

/**
 * @param message undefined if the request ended without a reply
 * @param topic the request's topic
 * @throws SchemaSerializationError if the reply is invalid
 */
export function decodeReply(message: Message<unknown> | undefined, schema: Schema<unknown>, topic: string): unknown {
  try {
    if (message !== undefined && !hasNoValue(message)) return schema.decode(message.isNull ? NULL : message.data);
    // The validator may reject a missing reply, or give it a default.
    const { value } = encodeReply(undefined, schema);
    return value?.length ? schema.decode(value) : undefined;
  } catch (cause) {
    const error = new SchemaSerializationError(`invalid reply from ${topic}: ${failureMessageOf(cause)}`, {
      topic,
      cause,
    });
    throw Object.defineProperty(error, INVALID_REPLY, { value: true });
  }
}

/** Returns the result of a request that has ended without a reply. Throws like {@link decodeReply}. */
export function missingReplyOf(request: unknown, topic: string): unknown {
  const schema = partsOf(request)?.reply;
  return schema && decodeReply(undefined, schema, topic);
}

export function hasNoValue({ properties }: Message<unknown>): boolean {
  return properties[PROPERTIES.content] === "none";
}
