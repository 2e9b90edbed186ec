// Keeps the retries and dead letters of other subscriptions from a consumer that has not asked for them. A pattern skips
// whole topics by their suffix. In any other topic, the consumer skips each copy.
import {
  DEAD_LETTER_SUFFIX,
  fullName,
  isNonPersistent,
  type Logger,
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
import { isRetryPartition, patternRetryTopic } from "./retry-topics.ts";

type Properties = Message<unknown>["properties"];

const { realTopic: ORIGIN, realSubscription: SUBSCRIPTION } = DEAD_LETTER_PROPERTIES;

/** Whether a pattern consumer skips a matching topic because of its name. */
export function isOtherCopyTopic<T>(
  match: string,
  pattern: TopicsPattern,
  { subscription, messageListener, readsAllMatches }: ResolvedConsumerOptions<T>,
): boolean {
  if (readsAllMatches) return false;
  if (isCrashTopic(match)) return true;
  const topic = parentTopicOf(match);
  const suffix = suffixOf(topic);
  if (suffix === undefined || pattern.mentions(suffix)) return false;
  // Old Java clients name a retry topic after the subscription alone.
  const isOwnRetryTopic = ["-", "/"].some((before) => topic.endsWith(`${before}${subscription}-${RETRY_SUFFIX}`));
  // A handler reads its own as leftovers, and so does not lock out a consumer of another type.
  return !isOwnRetryTopic || takerOf(messageListener) !== undefined;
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
  const isNamed = suffixOf(topic) === DEAD_LETTER_SUFFIX || namedHolderOf(topic, properties) === holder;
  if (holder !== undefined && !isNamed) properties[COPY_PROPERTY] = `${topic} ${holder}`;
  return { ...copy, properties };
}

/** Returns a test for the messages that a partition's consumer skips, or undefined if it delivers all. */
export function otherCopyFilterOf<T>(
  options: Omit<ResolvedConsumerOptions<T>, "interceptors" | "messageListener">,
  logger: Logger,
): ((message: Message<T>) => boolean) | undefined {
  const { selection, subscription, retryEnable, readsAllMatches } = options;
  if (readsAllMatches || (selection.kind !== "pattern" && !retryEnable)) return undefined;
  const topic = wholeTopicOf(options.topic);
  const isOther = (holder: string | undefined): boolean => holder !== undefined && holder !== subscription;
  if (selection.kind !== "pattern" || topic === wholeTopicOf(patternRetryTopic(options) ?? "")) {
    // Several subscriptions can share a retry topic.
    if (!isRetryPartition(options) || namesOf(selection).some((name) => wholeTopicOf(name) === topic)) return undefined;
    return ({ properties }) => isOther(markedHolderOf(topic, properties));
  }
  const { pattern, mode } = selection;
  const suffix = suffixOf(topic);
  if (suffix !== undefined && pattern.mentions(suffix)) return undefined;
  const isSelected = (origin: string | undefined): boolean =>
    origin !== undefined &&
    mode !== (isNonPersistent(origin) ? "PERSISTENT" : "NON_PERSISTENT") &&
    unlessThrown(() => pattern.matches(origin)) === true;
  let isNamed: boolean | undefined;
  return ({ properties }) => {
    const holder = markedHolderOf(topic, properties) ?? namedHolderOf(topic, properties);
    // A pattern that does not get the original has asked for the copy.
    if (!isOther(holder) || !isSelected(properties[ORIGIN])) return false;
    if (isNamed === undefined) {
      isNamed = pattern.spellsOut(topic);
      if (!isNamed)
        logger.info("the pattern skips retries and dead letters in a topic that it does not name", { topic });
    }
    return !isNamed;
  };
}

function suffixOf(topic: string): string | undefined {
  return [DEAD_LETTER_SUFFIX, RETRY_SUFFIX].find((suffix) => topic.endsWith(`-${suffix}`));
}

/** The origin alone proves nothing, because an application may forward it to any ordinary topic. */
function markedHolderOf(topic: string, properties: Properties): string | undefined {
  const mark = properties[COPY_PROPERTY];
  return mark?.startsWith(`${topic} `) ? mark.slice(topic.length + 1) : undefined;
}

/** Returns the subscription of a retry in its default topic. Topics and subscriptions both have hyphens in their names. */
function namedHolderOf(topic: string, { [ORIGIN]: origin, [SUBSCRIPTION]: holder }: Properties): string | undefined {
  if (origin === undefined || holder === undefined) return undefined;
  return topic === retryTopicOf(wholeTopicOf(origin), holder) ? holder : undefined;
}
