// Keeps the retries and dead letters of other subscriptions from a consumer that has not asked for them. A pattern skips
// whole topics by their names. In a topic with a custom name, the consumer skips each copy.
import {
  DEAD_LETTER_SUFFIX,
  fullName,
  isNonPersistent,
  parentTopicOf,
  RETRY_SUFFIX,
  retryTopicOf,
  unlessThrown,
} from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import { COPY_PROPERTY, wholeTopicOf } from "../../message-identity.ts";
import type { ProducerMessage } from "../../producer-message.ts";
import { isCrashTopic } from "../../topics/crash-topic-name.ts";
import type { TopicsPattern } from "../multi-topics/topics-pattern.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import { namesOf } from "../options/topic-selection.ts";
import { takerOf } from "../receiving/message-taker.ts";
import { DEAD_LETTER_PROPERTIES } from "./dead-letter-message.ts";
import { isRetryPartition } from "./retry-topics.ts";

type Properties = Message<unknown>["properties"];

/** The end of `<topic>-<subscription>-RETRY`. */
const RETRY_ENDING = new RegExp(`(?<=[^/])-[^-/]+-${RETRY_SUFFIX}$`);

/** Whether a pattern consumer skips a matching topic because of its name. */
export function isOtherCopyTopic<T>(
  match: string,
  pattern: TopicsPattern,
  { subscription, messageListener, readsAllMatches }: ResolvedConsumerOptions<T>,
): boolean {
  if (readsAllMatches) return false;
  if (isCrashTopic(match)) return true;
  const topic = parentTopicOf(match);
  if (topic.endsWith(`-${DEAD_LETTER_SUFFIX}`)) return !pattern.mentions(DEAD_LETTER_SUFFIX);
  if (!RETRY_ENDING.test(topic) || pattern.mentions(RETRY_SUFFIX)) return false;
  // A handler reads its own as leftovers, and so does not lock out a consumer of another type.
  if (topic.endsWith(retryTopicOf("", subscription))) return takerOf(messageListener) !== undefined;
  // Otherwise it is not named after a match, and may be an ordinary topic.
  return pattern.matches(topic.replace(RETRY_ENDING, ""));
}

/**
 * Marks a copy whose topic's name does not identify it.
 *
 * @param holder the subscription that retries or retains the copy. Without one, any subscription may be the only one
 *   that holds it, so none may skip it.
 */
export function markCopy(
  copy: ProducerMessage<Uint8Array>,
  target: string,
  holder: string | undefined,
): ProducerMessage<Uint8Array> {
  const { [COPY_PROPERTY]: _, ...properties }: Record<string, string> = copy.properties ?? {};
  const topic = wholeTopicOf(fullName(target));
  const origin = wholeTopicOf(properties[DEAD_LETTER_PROPERTIES.realTopic] ?? "");
  const isNamed = topic.endsWith(`-${DEAD_LETTER_SUFFIX}`) || topic === retryTopicOf(origin, holder ?? "");
  if (holder !== undefined && !isNamed) properties[COPY_PROPERTY] = `${topic} ${holder}`;
  return { ...copy, properties };
}

/** Returns a test for the messages that a partition's consumer skips, or undefined if it delivers all. */
export function otherCopyFilterOf<T>(
  options: Omit<ResolvedConsumerOptions<T>, "interceptors" | "messageListener">,
): ((message: Message<T>) => boolean) | undefined {
  const { selection, subscription, retryEnable, readsAllMatches } = options;
  if (readsAllMatches || (selection.kind !== "pattern" && !retryEnable)) return undefined;
  const topic = wholeTopicOf(options.topic);
  const isOther = (holder: string | undefined): boolean => holder !== undefined && holder !== subscription;
  if (isRetryPartition(options)) {
    // Several subscriptions can share a retry topic.
    if (namesOf(selection).some((name) => wholeTopicOf(name) === topic)) return undefined;
    return ({ properties }) => isOther(markedHolderOf(topic, properties));
  }
  if (selection.kind !== "pattern") return undefined;
  const { pattern, mode } = selection;
  if (topic.endsWith(`-${RETRY_SUFFIX}`) && pattern.mentions(RETRY_SUFFIX)) return undefined;
  return ({ properties }) => {
    // The origin alone proves nothing, because an application may forward it to any ordinary topic.
    const origin = properties[DEAD_LETTER_PROPERTIES.realTopic];
    if (origin === undefined || !isOther(markedHolderOf(topic, properties))) return false;
    // A pattern that matches only the copies' topic, or that names it, asks for them.
    if (mode === (isNonPersistent(origin) ? "PERSISTENT" : "NON_PERSISTENT")) return false;
    const shared = new Set(wordsOf(origin));
    if (wordsOf(topic).every((word) => shared.has(word) || pattern.mentions(word))) return false;
    return unlessThrown(() => pattern.matches(origin)) === true;
  };
}

function markedHolderOf(topic: string, properties: Properties): string | undefined {
  const mark = properties[COPY_PROPERTY];
  return mark?.startsWith(`${topic} `) ? mark.slice(topic.length + 1) : undefined;
}

function wordsOf(topic: string): string[] {
  return topic.slice(topic.lastIndexOf("/") + 1).match(/[\p{L}\d]+/gu) ?? [];
}
