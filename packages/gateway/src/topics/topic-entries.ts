// Reads the entries of `allowTopics`, for the gateway and for `gatewayTopics()`.
import { InvalidConfigurationError } from "@pulsewire/client";
import { OptionReader } from "@pulsewire/client/internal";
import { TopicName } from "@pulsewire/protocol";
import {
  DEAD_LETTER_SUFFIX,
  type DefinitionParts,
  isDefinition,
  isFamily,
  isRecord,
  isText,
  partsOf,
  subscriptionInCopyTopic,
  topicNameOf,
  unlessThrown,
  wholeFamily,
  withoutPartitionSuffix,
} from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import type { AllowedTopic, AllowTopics } from "../options/gateway-options.ts";

export type TopicList = Exclude<AllowTopics, "any">;

/** Everything that the list says about one topic. */
export interface TopicEntry {
  readonly topic: string | TopicDefinition;
  readonly definition: DefinitionParts | undefined;
  readonly publish: boolean;
  readonly subscriptions: readonly string[] | "any";
}

export function isTopicList(value: unknown): value is TopicList {
  return Array.isArray(value) && value.every((entry) => isTopic(entry) || isRecord(entry));
}

export function isTopic(value: unknown): value is string | TopicDefinition {
  return isText(value) || isDefinition(value);
}

/**
 * Returns the entries by full name. Those of the same topic add up.
 *
 * @param subject names the options in an error
 * @throws InvalidConfigurationError
 */
export function readTopicEntries(list: TopicList, subject: string): ReadonlyMap<string, TopicEntry> {
  const invalid = (given: string, expected: string): Error =>
    new InvalidConfigurationError(subject, [{ option: "allowTopics", given, expected }]);
  const entries = new Map<string, TopicEntry>();
  for (const [index, given] of list.entries()) {
    const entry = readEntry(isTopic(given) ? { topic: given } : given, `${subject} in allowTopics[${index}]`);
    const name = fullNameOf(topicNameOf(entry.topic));
    const quoted = JSON.stringify(topicNameOf(entry.topic));
    if (name === undefined || withoutPartitionSuffix(name) !== name) {
      throw invalid(quoted, "persistent or non-persistent topics without a partition suffix");
    }
    if (name.includes("*")) {
      throw invalid(quoted, 'names, not patterns (list each topic, or pass "any" and check the name in "authorize")');
    }
    if (entry.definition?.reply !== undefined) throw invalid("a request", "names, or definitions from defineTopic()");
    if (isFamily(entry.topic)) throw new InvalidConfigurationError(subject, [wholeFamily("allowTopics")]);
    const earlier = entries.get(name) ?? entry;
    if (earlier.definition && entry.definition && earlier.definition !== entry.definition) {
      throw invalid(`${name} twice`, "a list with one definition for each topic");
    }
    entries.set(name, merge(earlier, entry));
  }
  return entries;
}

/** Returns the subscription of `source`, or of one of its partitions, whose default dead letter topic is `name`. */
export function deadLetterSubscriptionOf(name: string, source: string): string | undefined {
  return name.endsWith(DEAD_LETTER_SUFFIX) ? subscriptionInCopyTopic(name, source) : undefined;
}

/** Returns undefined for an invalid name, and for a scalable topic or segment. */
export function fullNameOf(topic: string): string | undefined {
  return unlessThrown(() => TopicName.parse(topic).toString());
}

function readEntry(given: AllowedTopic, subject: string): TopicEntry {
  const read = new OptionReader(subject, given);
  const topic = read.required("topic", "", isTopic, "a name or a definition");
  const publish = read.boolean("publish", false);
  const expected = 'an array of names without "*", or "any" if "authorize" checks the name';
  const subscriptions = read.value("subscriptions", [], areSubscriptions, expected);
  read.finish();
  return { topic, definition: partsOf(topic), publish, subscriptions };
}

function areSubscriptions(value: unknown): value is TopicEntry["subscriptions"] {
  return value === "any" || (Array.isArray(value) && value.every((name) => isText(name) && !name.includes("*")));
}

function merge(first: TopicEntry, second: TopicEntry): TopicEntry {
  const subscriptions =
    first.subscriptions === "any" || second.subscriptions === "any"
      ? "any"
      : [...new Set([...first.subscriptions, ...second.subscriptions])];
  // A refusal shows only the topic's name, and pasting that entry must not switch off validation.
  const defined = first.definition === undefined ? second : first;
  return { ...defined, publish: first.publish || second.publish, subscriptions };
}
