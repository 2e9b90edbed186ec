import { sizeofMessageMetadata } from "@pulsewire/protocol";
import type { Message } from "../../message.ts";
import { identityOf, withoutFailureProperties } from "../../message-identity.ts";
import type { ProducerMessage } from "../../producer-message.ts";
import { SCHEMA_PROPERTY } from "../../schema/schema-property.ts";
import { ReceivedMessage } from "../receiving/received-message.ts";

/** Marks a dead letter whose payload is a whole entry in the wire format, because it could not be decoded. */
export const RAW_ENTRY_PROPERTY = "pw-raw-entry";

/** Metadata cannot be chunked. A raw entry contains its own, so its dead letter repeats no more than this. */
const MAX_REPEATED_METADATA_BYTES = 4096;

/** Properties added to dead and retry letters. The names match the Java client's. */
export const DEAD_LETTER_PROPERTIES = {
  realTopic: "REAL_TOPIC",
  realSubscription: "REAL_SUBSCRIPTION",
  originMessageId: "ORIGIN_MESSAGE_ID",
  /** Legacy name of `ORIGIN_MESSAGE_ID`. */
  oldOriginMessageId: "ORIGIN_MESSAGE_IDY_TIME",
  reconsumeTimes: "RECONSUMETIMES",
  delayTime: "DELAY_TIME",
} as const;

/** A message's original location. It is preserved when a copy is republished. */
export interface MessageOrigin {
  readonly topic: string;
  readonly subscription: string;
  /** False if any origin in the properties was forwarded from another message, or set by the publisher. */
  readonly isCopy: boolean;
  /** Whether other clusters handle the original themselves, and so must not get the copy. */
  readonly isLocal: boolean;
}

/** Copies a message's id, payload, key, ordering key, event time and properties for another topic. */
export function copyMessage<T>(
  message: Message<T>,
  origin: MessageOrigin,
  extraProperties: Readonly<Record<string, string>> = {},
): ProducerMessage<Uint8Array> {
  const entry = ReceivedMessage.entryOf(message);
  // `send` drops the schema property, so a message that only forwards a raw entry's properties does not count.
  const isRaw = entry?.decodeError || [RAW_ENTRY_PROPERTY, SCHEMA_PROPERTY].every((name) => name in message.properties);
  const added = isRaw ? { ...extraProperties, [RAW_ENTRY_PROPERTY]: "true" } : extraProperties;
  if (entry?.decodeError && sizeofMessageMetadata(entry.metadata) > MAX_REPEATED_METADATA_BYTES) {
    const properties = { ...originOf(message, origin), ...added };
    return {
      value: message.data,
      messageIdentity: identityOf(message),
      properties,
      disableReplication: origin.isLocal,
    };
  }
  const { key, keyBytes, orderingKey, eventTime } = message;
  return {
    value: message.isNull ? null : message.data,
    // For a binary key, `key` holds only its base64 encoding.
    key: keyBytes === undefined || keyBytes.equals(Buffer.from(key ?? "", "utf8")) ? key : keyBytes,
    orderingKey,
    // `send` would reject an invalid time, and the message could then never be stored.
    eventTime: Number.isSafeInteger(eventTime) && Number(eventTime) > 0 ? eventTime : undefined,
    messageIdentity: identityOf(message),
    disableReplication: origin.isLocal,
    properties: {
      ...originOf(message, origin),
      ...(origin.isCopy ? message.properties : withoutFailureProperties(message.properties)),
      ...added,
    },
  };
}

/** Returns how many times a message has been retried. */
export function reconsumeTimesOf(properties: Readonly<Record<string, string>>): number {
  const times = Number(properties[DEAD_LETTER_PROPERTIES.reconsumeTimes] ?? 0);
  return Number.isSafeInteger(times) && times >= 0 ? times : 0;
}

function originOf<T>({ messageId }: Message<T>, { topic, subscription }: MessageOrigin): Record<string, string> {
  const { ledgerId, entryId, partitionIndex, batchIndex } = messageId;
  const place = `${ledgerId}:${entryId}:${partitionIndex}`;
  const id = batchIndex >= 0 ? `${place}:${batchIndex}` : place;
  return {
    [DEAD_LETTER_PROPERTIES.realTopic]: topic,
    [DEAD_LETTER_PROPERTIES.realSubscription]: subscription,
    [DEAD_LETTER_PROPERTIES.originMessageId]: id,
    [DEAD_LETTER_PROPERTIES.oldOriginMessageId]: id,
  };
}
