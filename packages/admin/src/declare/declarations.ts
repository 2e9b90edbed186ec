// Validates topic declarations and merges those of the same topic.

import { InvalidConfigurationError, type OptionProblem, type TopicDeclaration } from "@pulsewire/client";
import { declaredTopicOf, familyOf, OptionReader } from "@pulsewire/client/internal";
import {
  type AnyDefinition,
  invalidOption,
  isDefinition,
  isNonPersistent,
  isScalable,
} from "@pulsewire/protocol/internal";
import { parseTopic, subscriptionPath, topicPath } from "../paths.ts";
import { checkNewName, subscriptionRoute } from "../scalable/names.ts";
import type { ScalableSubscriptionType } from "../scalable-metadata.ts";

/**
 * A definition alone is short for `{ topic: definition }`.
 *
 * @inline
 */
export type Declaration = TopicDeclaration<string | AnyDefinition> | AnyDefinition;

export interface DeclaredTopic {
  /** The full name. */
  readonly topic: string;
  /** A `partition` is created by its partitioned topic. */
  readonly kind: "persistent" | "non-persistent" | "partition" | "scalable";
  partitions: number | undefined;
  segments: number | undefined;
  needsCompaction: boolean;
  readonly subscriptions: Map<string, DeclaredSubscription>;
}

export interface DeclaredSubscription {
  readonly position: "earliest" | "latest";
  readonly type: ScalableSubscriptionType | undefined;
}

export const SUBJECT = "topic declarations";
/** Only `pulsewire apply` acts on these. */
const ROLE_FIELDS = [
  "actions",
  "schema",
  "isExclusive",
  "producer",
  "consumers",
  "maxDelayMs",
  "retentionMs",
  "needsRetention",
  "replyTopic",
  "controlTopic",
  "namespaces",
];
const MAX_COUNT = 2 ** 31 - 1;

/**
 * Returns one entry per topic, with single partitions last.
 *
 * @param pathOf names a declaration in an error
 * @throws InvalidConfigurationError listing every invalid declaration, or InvalidTopicNameError
 */
export function readDeclarations(
  given: readonly Declaration[],
  pathOf = (index: number): string => `topics[${index}]`,
): DeclaredTopic[] {
  if (!Array.isArray(given)) throw new InvalidConfigurationError(SUBJECT, [invalidOption("topics", given, "an array")]);
  const problems: OptionProblem[] = [];
  const readerOf = (path: string, value: unknown): OptionReader =>
    new OptionReader(SUBJECT, value, { prefix: `${path}.`, problems });
  const topics = new Map<string, DeclaredTopic>();
  for (const [index, declaration] of given.entries()) {
    const read = readerOf(pathOf(index), withName(declaration));
    const name = read.requiredText("topic");
    if (name === "") continue;
    const named = topicNamed(name);
    const declared = topics.get(named.topic) ?? named;
    topics.set(declared.topic, declared);
    readCounts(read, declared);
    if (read.boolean("needsCompaction", false)) {
      declared.needsCompaction = true;
      if (isNonPersistent(name) || isScalable(name))
        read.reject("needsCompaction", "omitted, except for a persistent topic");
    }
    const subscriptions = read.value("subscriptions", [], Array.isArray, "an array");
    if (subscriptions.length > 0 && isNonPersistent(declared.topic)) {
      read.reject("subscriptions", "omitted for a non-persistent topic");
    }
    for (const [position, one] of subscriptions.entries()) {
      const path = `${pathOf(index)}.subscriptions[${position}]`;
      readSubscription(readerOf(path, typeof one === "string" ? { name: one } : one), declared);
    }
    // A tenant's jobs only wait in a topic that has the family's subscription.
    const family = familyOf(isDefinition(declaration) ? declaration : declaration.topic);
    const own = read.text("familySubscription") ?? family?.subscription;
    if (own !== undefined) readSubscription(readerOf(pathOf(index), { name: own }), declared);
    read.skip(...ROLE_FIELDS);
    read.finish();
  }
  if (problems.length > 0) throw new InvalidConfigurationError(SUBJECT, problems);
  return [...topics.values()].sort(
    (one, other) => Number(one.kind === "partition") - Number(other.kind === "partition"),
  );
}

function withName(declaration: Declaration): object {
  if (isDefinition(declaration)) return { topic: declaredTopicOf(declaration) };
  return isDefinition(declaration?.topic) ? { ...declaration, topic: declaredTopicOf(declaration.topic) } : declaration;
}

function topicNamed(topic: string): DeclaredTopic {
  const empty = { partitions: undefined, segments: undefined, needsCompaction: false, subscriptions: new Map() };
  if (isScalable(topic)) {
    checkNewName(topic);
    return { topic, kind: "scalable", ...empty };
  }
  const name = parseTopic(topic);
  topicPath(topic);
  return { topic: name.toString(), kind: name.isPartition ? "partition" : name.domain, ...empty };
}

/** Of several counts, the largest applies, because each is a minimum. */
function readCounts(read: OptionReader, declared: DeclaredTopic): void {
  const count = (name: string, min: number): number | undefined =>
    read.has(name) ? read.integer(name, { default: min, min, max: MAX_COUNT }) : undefined;
  const [partitions, segments] = [count("partitions", 0), count("segments", 1)];
  const { kind, partitions: before = partitions } = declared;
  if (segments !== undefined) {
    if (kind !== "scalable") read.reject("segments", "omitted, except for a topic:// name");
    declared.segments = Math.max(segments, declared.segments ?? 1);
  }
  if (partitions === undefined || before === undefined) return;
  if (kind === "scalable" || kind === "partition") read.reject("partitions", `omitted for ${declared.topic}`);
  else if ((before === 0) !== (partitions === 0)) {
    read.reject("partitions", `${before === 0 ? "0" : "above 0"}, as in the other declaration of ${declared.topic}`);
  }
  declared.partitions = Math.max(before, partitions);
}

/** Of several positions, the earliest applies, because it skips no message. */
function readSubscription(read: OptionReader, { topic, kind, subscriptions }: DeclaredTopic): void {
  const name = read.requiredText("name");
  const isLatest = read.oneOf("initialPosition", ["Earliest", "Latest"], "Earliest") === "Latest";
  const before = subscriptions.get(name);
  const type = read.has("type") ? read.oneOf("type", ["STREAM", "QUEUE"], "STREAM") : before?.type;
  read.finish();
  if (name === "") return;
  // Rejects a name that no request can address, before anything is changed.
  if (kind === "scalable") subscriptionRoute(name);
  else subscriptionPath(topic, name);
  // Clearing the backlog afterwards could skip messages that another instance's subscription has retained.
  if (kind === "scalable" && isLatest) read.reject("initialPosition", '"Earliest" for a scalable topic');
  if (before?.type !== undefined && before.type !== type) {
    read.reject("type", `"${before.type}", as in the other declaration of this subscription`);
  }
  subscriptions.set(name, { position: isLatest && before?.position !== "earliest" ? "latest" : "earliest", type });
}
