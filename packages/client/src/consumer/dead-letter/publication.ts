// Carries the facts of a message's first publish through the retry topic, where each copy has its own.
import { MessageId } from "@pulsewire/protocol";
import {
  DEAD_LETTER_SUFFIX,
  isScalable,
  parentTopicOf,
  parseBoundedJson,
  partitionNameOf,
  partitionOf,
} from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import { identityOf, PUBLICATION_PROPERTY, storedIdentityOf } from "../../message-identity.ts";

export type Publication = Pick<
  Message<unknown>,
  "topic" | "publishTime" | "producerName" | "sequenceId" | "replicatedFrom"
> & {
  /** The message's id in `topic`, as text. Undefined if the copy does not have it. */
  readonly position: string | undefined;
};

/** Returns the property for a message's first copy. The id makes it void where it was only forwarded. */
export function publicationProperty(message: Message<unknown>): Record<string, string> {
  const { topic, publishTime, producerName, sequenceId, replicatedFrom } = message;
  const id = identityOf(message);
  const position = message.messageId.toString();
  const fields = { id, topic, position, publishTime, producerName, sequenceId: String(sequenceId), replicatedFrom };
  return { [PUBLICATION_PROPERTY]: JSON.stringify(fields) };
}

/** Returns undefined for a message that was published straight to the retry topic. */
export function publicationOf(copy: Message<unknown>): Publication | undefined {
  return recordedIn(copy) ?? inferredFrom(copy);
}

/** Returns where a copy's message was first stored, or the copy's own place if that is unknown. */
export function originOf(copy: Message<unknown>): Pick<Message<unknown>, "topic" | "messageId"> {
  const { topic, position } = publicationOf(copy) ?? {};
  if (topic === undefined || position === undefined) return copy;
  try {
    return { topic, messageId: MessageId.parse(position).withTopic(topic) };
  } catch {
    return copy;
  }
}

function recordedIn(copy: Message<unknown>): Publication | undefined {
  const { properties } = copy;
  const text = properties[PUBLICATION_PROPERTY];
  if (text === undefined) return undefined;
  try {
    const fields = parseBoundedJson(text) as Record<string, unknown>;
    const { id, topic, publishTime, producerName, sequenceId, replicatedFrom: cluster } = fields;
    if (id === undefined || id !== storedIdentityOf(copy.topic, properties)) return undefined;
    if (typeof topic !== "string" || typeof publishTime !== "number" || typeof producerName !== "string")
      return undefined;
    const replicatedFrom = typeof cluster === "string" ? cluster : undefined;
    const position = typeof fields["position"] === "string" ? fields["position"] : inferredFrom(copy)?.position;
    return { topic, position, publishTime, producerName, sequenceId: BigInt(String(sequenceId)), replicatedFrom };
  } catch {
    return undefined;
  }
}

/** Other clients and earlier releases record only the topic and the position. */
function inferredFrom(copy: Message<unknown>): Publication | undefined {
  const { REAL_TOPIC: real, ORIGIN_MESSAGE_ID: position } = copy.properties;
  // A retried dead letter still names the topic on which it first failed.
  if (!real || parentTopicOf(copy.topic).includes(`-${DEAD_LETTER_SUFFIX}-`)) return undefined;
  const index = Number(/^\d+:\d+:(\d+)/.exec(position ?? "")?.[1] ?? -1);
  const topic = index < 0 || isScalable(real) || partitionOf(real) >= 0 ? real : partitionNameOf(real, index);
  const { publishTime, producerName, sequenceId, replicatedFrom } = copy;
  return { topic, position, publishTime, producerName, sequenceId, replicatedFrom };
}
