// Builds the entries of a part's list. The commands and the start check read the same lists.

import {
  type AnyDefinition,
  fullName,
  isDefinition,
  isFamily,
  isNonPersistent,
  isScalable,
  parseMemberName,
  partsOf,
  withDomain,
  withoutDomain,
} from "@pulsewire/protocol/internal";
import { schemaOfDefinition } from "../schema/definition-schema.ts";
import type { Schema } from "../schema/schema.ts";
import type {
  GrantAction,
  NamespaceDeclaration,
  SubscriptionDeclaration,
  TopicDeclaration,
} from "./topic-declaration.ts";

export type Need = TopicDeclaration | NamespaceDeclaration;

export const BOTH: readonly GrantAction[] = ["produce", "consume"];

/** A transaction looks up its coordinator through a topic of this namespace. */
export const TRANSACTION_NEED: NamespaceDeclaration = { namespace: "pulsar/system", actions: ["produce"] };

export function isTopicNeed(need: Need): need is TopicDeclaration {
  return "topic" in need;
}

/** Returns the topic that a definition in a declaration stands for. */
export function declaredTopicOf(definition: AnyDefinition): string {
  const { name } = definition;
  return partsOf(definition).storeRequests === false ? withDomain("non-persistent", fullName(name)) : name;
}

/** Returns the plain topic and the subscription of a family or its member, and undefined for anything else. */
export function familyOf(topic: unknown): { readonly topic: string; readonly subscription: string } | undefined {
  if (!isDefinition(topic)) return undefined;
  const subscription = partsOf(topic).topicPer?.subscription;
  if (subscription === undefined) return undefined;
  if (isFamily(topic)) return { topic: topic.name, subscription };
  const member = parseMemberName(topic.name);
  return member?.suffix === "" ? { topic: member.family, subscription } : undefined;
}

/** Marks the entry of a family's plain topic, and adds the family's subscription. */
export function asFamily(need: TopicDeclaration, name: string): TopicDeclaration {
  const { subscriptions = [] } = need;
  const isListed = subscriptions.some((each) => (typeof each === "string" ? each : each?.name) === name);
  const own = { name, initialPosition: "Earliest" } as const;
  return { ...need, familySubscription: name, subscriptions: isListed ? subscriptions : [...subscriptions, own] };
}

/** Returns the grants that cover future tenants. Publishers create subscriptions, and workers publish retries. */
export function familyGrantsOf({ topic, actions = [], familySubscription }: TopicDeclaration): NamespaceDeclaration[] {
  if (familySubscription === undefined || actions.length === 0) return [];
  return [{ namespace: withoutDomain(topic).split("/", 2).join("/"), actions: BOTH }];
}

/**
 * Lists a topic under its full name. A definition brings its own schema. A member's publisher needs the whole family,
 * because it checks its schema on the plain topic and creates the member.
 */
export function topicNeed(
  topic: string | AnyDefinition,
  actions: readonly GrantAction[],
  given?: Schema<unknown>,
): TopicDeclaration {
  const schema = isDefinition(topic) ? schemaOfDefinition(partsOf(topic)) : given;
  const isWriter = actions.includes("produce");
  const family = isWriter || isFamily(topic) ? familyOf(topic) : undefined;
  const name = fullName(family?.topic ?? (isDefinition(topic) ? declaredTopicOf(topic) : topic));
  // Without the schema's methods, a list can still be cloned.
  const need = { topic: name, actions, ...(schema?.info !== undefined && { schema: { info: schema.info } }) };
  return family === undefined ? need : asFamily({ ...need, actions: isWriter ? BOTH : actions }, family.subscription);
}

/** Lists a topic that a role publishes to. The broker checks the grant for an initial subscription even if it exists. */
export function publishedNeed(
  topic: string | AnyDefinition,
  initialSubscriptionName: string | undefined,
  schema?: Schema<unknown>,
): TopicDeclaration {
  const need = topicNeed(topic, initialSubscriptionName === undefined ? ["produce"] : BOTH, schema);
  return need.familySubscription === undefined ? withSubscription(need, initialSubscriptionName) : need;
}

export function producerNeed(options: {
  readonly topic: string | AnyDefinition;
  readonly schema?: Schema<unknown> | undefined;
  readonly initialSubscriptionName?: string | undefined;
  readonly accessMode?: string | undefined;
  readonly encryptionKeys?: readonly string[] | undefined;
}): TopicDeclaration {
  const { topic, schema, initialSubscriptionName, accessMode = "Shared", encryptionKeys = [] } = options;
  const need = withProducer(publishedNeed(topic, initialSubscriptionName, schema), { schema, encryptionKeys });
  return accessMode === "Shared" ? need : { ...need, isExclusive: true };
}

/** Describes an entry's producer. Without `encryptionKeys`, its encryption is unknown. */
export function withProducer(
  need: TopicDeclaration,
  options: { readonly schema?: Schema<unknown> | undefined; readonly encryptionKeys?: readonly string[] },
): TopicDeclaration {
  const { schema, encryptionKeys } = options;
  const hasSchema = need.schema !== undefined || schema?.forTopic !== undefined;
  return { ...need, producer: { hasSchema, ...(encryptionKeys && { isEncrypted: encryptionKeys.length > 0 }) } };
}

export function readerNeed(topic: string | AnyDefinition, schema?: Schema<unknown>): TopicDeclaration {
  return { ...topicNeed(topic, ["consume"], schema), consumers: [{ type: "Exclusive" }] };
}

export function tableViewNeed(options: {
  readonly topic: string | AnyDefinition;
  readonly schema?: Schema<unknown> | undefined;
  readonly requireCompaction?: boolean | undefined;
}): TopicDeclaration {
  const need = readerNeed(options.topic, options.schema);
  return options.requireCompaction === false || isNonPersistent(need.topic) ? need : { ...need, needsCompaction: true };
}

/** Lists a topic that pages read, and resume after a lost connection. */
export function pageNeed(topic: string | AnyDefinition, actions: readonly GrantAction[]): TopicDeclaration {
  const need = { ...readerNeed(topic), actions };
  return isNonPersistent(need.topic) ? need : { ...need, needsRetention: true };
}

/** Adds a durable subscription, if one can be created without a consumer. */
export function withSubscription(
  need: TopicDeclaration,
  name: string | undefined,
  initialPosition: "Earliest" | "Latest" = "Earliest",
  type: "STREAM" | "QUEUE" = "QUEUE",
): TopicDeclaration & { readonly subscriptions: SubscriptionDeclaration[] } {
  const { topic } = need;
  // Only a consumer can subscribe to a non-persistent topic, or at the end of a scalable one.
  const needsConsumer = isNonPersistent(topic) || (isScalable(topic) && initialPosition === "Latest");
  if (name === undefined || needsConsumer) return { ...need, subscriptions: [] };
  return { ...need, subscriptions: [isScalable(topic) ? { name, type } : { name, initialPosition }] };
}

/** Moves the namespaces into the first topic's entry, so that the list also fits `declareTopics()`. */
export function asTopicList(needs: readonly Need[]): TopicDeclaration[] {
  const namespaces = needs.flatMap((need) => (isTopicNeed(need) ? [] : [need]));
  const topics = needs.filter(isTopicNeed);
  return topics.map((need, index) => (index === 0 && namespaces.length > 0 ? { ...need, namespaces } : need));
}
