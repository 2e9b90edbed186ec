// Decides the id of a message. Users store these ids, so what goes into one must never change.

import type { MessageMetadata } from "@pulsewire/protocol";
import {
  classicNameOf,
  DEAD_LETTER_SUFFIX,
  isNonPersistent,
  parentTopicOf,
  RETRY_SUFFIX,
  subscriptionInCopyTopic,
} from "@pulsewire/protocol/internal";
import { ENTRY_METADATA, type HiddenReceivedFields, STORED } from "./hidden-options/receiving.ts";
import type { Message } from "./message.ts";
import { crypto } from "./util/on-demand.cjs";

/**
 * Holds `<id> <topic>`. The topic makes it void where another client has only forwarded the properties. The name has no
 * `pw-` prefix, because a `PulsarRecord` with forwarded properties would throw.
 */
export const IDENTITY_PROPERTY = "PULSEWIRE_ID";

/** Describes the first publish of a message that a handler has copied to its retry topic. */
export const PUBLICATION_PROPERTY = "PULSEWIRE_PUBLISHED";

/**
 * Marks a copy in a retry or dead letter topic with a custom name. Holds `<topic> <subscription>`: where the copy was
 * sent, which makes it void once forwarded, and the subscription that retries or retains it. `send()` drops it, so
 * that no publisher can hide a message from a pattern.
 */
export const COPY_PROPERTY = "PULSEWIRE_COPY";

const ID_LENGTH = 32;
const ID = /^[\da-f]{32}$/;
const GENERATED_NAME = /^pw-[\da-f]{20}$/;
const FAILURE_PROPERTY =
  /^(REAL_(TOPIC|SUBSCRIPTION)|ORIGIN_MESSAGE_ID(Y_TIME)?|RECONSUMETIMES|DELAY_TIME|PULSEWIRE_(PUBLISHED|COPY)|pw-reason|pw-schema|pw-raw-entry)$/;
const RETRY_ENDING = new RegExp(`-${RETRY_SUFFIX}$`);

type Properties = Message<unknown>["properties"];
type SendMetadata = Pick<MessageMetadata, "producerName" | "sequenceId" | "publishTime" | "properties">;

/**
 * Returns the id that a worker's handler gets as `context.id`: 32 hexadecimal digits, unique across topics. Unlike
 * `messageId`, it stays the same through retries, dead-lettering and replay. A resend and a replica in another cluster keep
 * it too, if a Pulsewire producer without a `name` sent the message, or if the publisher has supplied the id or has
 * `geoReplication`.
 *
 * A supplied or copied id travels in the `PULSEWIRE_ID` property, with the topic that it is valid for. `send()` drops
 * that name from `properties`, so callers of Express routes and the gateway cannot set an id. Other clients do not know
 * the property:
 *
 * - They can set any id, as can callers of Apache Pulsar's own WebSocket and REST services. If they forward properties
 *   to a new message on the same topic, they must remove it.
 * - Their retries and dead letters keep an existing `PULSEWIRE_ID` in the default `-RETRY` and `-DLQ` topics. Without
 *   it, copies there that have equal properties share an id, which differs from the original's. In other topics, each
 *   copy has a new id. Pulsewire keeps either id from then on.
 */
export function identityOf(message: Message<unknown>): string {
  const stored = asStored(message);
  const { topic, properties } = stored;
  return (
    storedIdentityOf(topic, properties) ??
    identityByOrigin(stored, properties) ??
    identityOfSend(topic, metadataOf(stored), stored.messageId.batchIndex) ??
    identityByPosition(stored)
  );
}

/** Whether the message has the same id in every cluster. */
export function hasReplicatedIdentity(message: Message<unknown>): boolean {
  return storedIdentityOf(message.topic, message.properties) !== undefined || identifiesSend(metadataOf(message));
}

/** Returns a name for one attempt to register an unnamed producer. Its form tells consumers that it is unique. */
export function generateProducerName(): string {
  return `pw-${crypto().randomBytes(10).toString("hex")}`;
}

export function isGeneratedName(producerName: string): boolean {
  return GENERATED_NAME.test(producerName);
}

/**
 * Returns the id of a message from a producer with a generated name. A resend and a replica have another position, but
 * the same metadata.
 *
 * @param batchIndex -1 outside a batch
 */
export function identityOfSend(topic: string, metadata: SendMetadata, batchIndex: number): string | undefined {
  if (!identifiesSend(metadata)) return undefined;
  const { producerName, sequenceId, publishTime } = metadata;
  return digest(["send", wholeTopicOf(topic), producerName, String(sequenceId), String(publishTime), batchIndex]);
}

/** Returns the retry topic's copy behind a handler's message, or else the message. */
export function asStored<T>(message: Message<T> & HiddenReceivedFields<T>): Message<T> {
  return message?.[STORED] ?? message;
}

/** Returns the id in the properties of a message in `topic`, unless they were forwarded from another message. */
export function storedIdentityOf(topic: string, properties: Properties): string | undefined {
  const stored = properties[IDENTITY_PROPERTY];
  if (stored === undefined) return undefined;
  const id = stored.slice(0, ID_LENGTH);
  const sentTo = stored.slice(ID_LENGTH + 1);
  if (!isIdentity(id)) return undefined;
  const name = wholeTopicOf(topic);
  if (sentTo === name) return id;
  // Other clients copy the property unchanged to their retry and dead letter topics, which several origins may share.
  if (sentTo.replace(RETRY_ENDING, `-${DEAD_LETTER_SUFFIX}`) === name) return id;
  const origin = originOf(topic, properties);
  return origin !== undefined && origin === (originOf(sentTo, properties) ?? sentTo) ? id : undefined;
}

/** Returns the id for a publisher's key. Keys of different kinds never share an id. @param topic a full name */
export function identityOfKey(kind: "publisher" | "request", topic: string, key: string): string {
  return digest([kind, wholeTopicOf(topic), key]);
}

let randomDigits = "";

export function randomIdentity(): string {
  // One call for each id would cost more than the rest of a send.
  randomDigits ||= crypto()
    .randomBytes(ID_LENGTH * 128)
    .toString("hex");
  const id = randomDigits.slice(0, ID_LENGTH);
  randomDigits = randomDigits.slice(ID_LENGTH);
  return id;
}

/** Returns the value of {@link IDENTITY_PROPERTY}. @param topic the full name that the message is sent to */
export function formatIdentity(id: string, topic: string): string {
  return `${id} ${wholeTopicOf(topic)}`;
}

export function isIdentity(value: unknown): value is string {
  return typeof value === "string" && ID.test(value);
}

export function withoutIdentity(properties: Properties): Properties {
  if (properties[IDENTITY_PROPERTY] === undefined) return properties;
  const { [IDENTITY_PROPERTY]: _, ...others } = properties;
  return others;
}

/** Removes the properties that retrying and dead-lettering add. */
export function withoutFailureProperties(properties: Properties): Record<string, string> {
  return Object.fromEntries(Object.entries(properties).filter(([name]) => !isFailureProperty(name)));
}

export function isFailureProperty(name: string): boolean {
  return FAILURE_PROPERTY.test(name);
}

/** A producer stores an id if its name and sequence id may repeat. The messages of a forwarded batch cannot see that id. */
function identifiesSend({ producerName, properties }: SendMetadata): boolean {
  return isGeneratedName(producerName) && !properties?.some(({ key }) => key === IDENTITY_PROPERTY);
}

/** The messages of a forwarded encrypted batch have another producer's sequence ids, so only the entry's is unique. */
function metadataOf(message: Message<unknown> & HiddenReceivedFields<unknown>): SendMetadata {
  const { producerName, sequenceId, publishTime } = message[ENTRY_METADATA] ?? message;
  return { producerName, sequenceId, publishTime, properties: message[ENTRY_METADATA]?.properties };
}

function identityByPosition(message: Message<unknown>): string {
  const { topic, messageId, publishTime, producerName, sequenceId } = message;
  // Positions repeat once a broker has lost its data, so the publish time and producer count too.
  const position = `${messageId.ledgerId}:${messageId.entryId}:${messageId.batchIndex}`;
  const fields = ["position", topic, position, publishTime, producerName, String(sequenceId)];
  // Every non-persistent entry is at 0:0, and a publisher can repeat a sequence id.
  return isNonPersistent(topic) ? digestWithContent(fields, message) : digest(fields);
}

/** Identifies another client's copy. It lacks the original's publish time, so it only matches other such copies. */
function identityByOrigin(message: Message<unknown>, properties: Properties): string | undefined {
  const position = properties["ORIGIN_MESSAGE_ID"] ?? properties["ORIGIN_MESSAGE_IDY_TIME"];
  const origin = originOf(message.topic, properties);
  if (position === undefined || origin === undefined || isNonPersistent(origin)) return undefined;
  // Any publisher can name an origin, so the content must match too.
  return digestWithContent(["origin", origin, position], message);
}

/** Returns the origin in the properties, if `topic` is one of its default retry or dead letter topics. */
function originOf(
  topic: string,
  { REAL_TOPIC: real, REAL_SUBSCRIPTION: subscription }: Properties,
): string | undefined {
  if (real === undefined) return undefined;
  const origin = wholeTopicOf(real);
  const named = subscriptionInCopyTopic(wholeTopicOf(topic), origin);
  // Not every client records the subscription.
  return named !== undefined && named === (subscription ?? named) ? origin : undefined;
}

/** Returns one name for all partitions or segments, before and after a migration to a scalable topic. */
export function wholeTopicOf(topic: string): string {
  return classicNameOf(parentTopicOf(topic));
}

function digestWithContent(fields: readonly unknown[], { key, isNull, properties, data }: Message<unknown>): string {
  // The Java client reorders properties when it copies them.
  const sorted = Object.entries(withoutFailureProperties(properties)).sort(([a], [b]) => (a < b ? -1 : 1));
  return digest([...fields, key, isNull, sorted], data);
}

let hashes: ReturnType<typeof crypto> | undefined;

function digest(fields: readonly unknown[], data?: Uint8Array): string {
  hashes ??= crypto();
  const hash = hashes.createHash("sha256").update(JSON.stringify(fields));
  if (data !== undefined) hash.update(data);
  return hash.digest().toString("hex", 0, ID_LENGTH / 2);
}
