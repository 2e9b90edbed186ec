// Validates the payloads of a definition that the client's producers and consumers do not: replies and nulls.
import { type Message, type Schema, SchemaSerializationError } from "@pulsewire/client";
import { type DefinitionParts, isOwnException } from "@pulsewire/protocol/internal";
import { messageOf } from "../reason-of.ts";
import { encodePayload, type Payload } from "./payload.ts";
import { PROPERTIES } from "./properties.ts";

const NULL = Buffer.from("null");

/** Whether a validator rejected a value. The error's class may be from another copy of the protocol package. */
export function isInvalidValue(error: unknown): error is Error {
  return Array.isArray(Object(error).issues) && !isOwnException(error);
}

/** Returns an event's or request's value. A handler's type only includes null if the validator accepts it. */
export function decodeValue(message: Message<unknown>, { validator, schema }: DefinitionParts): unknown {
  if (message.value !== null || !message.isNull) return message.value;
  if (validator === undefined) throw new TypeError("the value is null");
  return schema.decode(NULL);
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
    throw new SchemaSerializationError(`invalid reply from ${topic}: ${messageOf(cause)}`, { topic, cause });
  }
}

export function hasNoValue({ properties }: Message<unknown>): boolean {
  return properties[PROPERTIES.content] === "none";
}
