import { InvalidConfigurationError, type Schema } from "@pulsewire/client";
import { applyDefinition } from "@pulsewire/client/internal";
import {
  type DefinitionParts,
  isDefinition,
  isFamily,
  isText,
  memberSubscriptionOf,
  partsOf,
  wholeFamily,
} from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";

/** A topic's name or its definition. */
export type RouteTopic = string | TopicDefinition;

const ids = new WeakMap<DefinitionParts, number>();
let lastId = 0;

export function isTopic(value: unknown): value is RouteTopic {
  return isText(value) || isDefinition(value);
}

/** Whether it is a tenant's topic, whose producer stays `ready` while it has no broker. */
export function isMember(topic: RouteTopic): boolean {
  return typeof topic !== "string" && memberSubscriptionOf(partsOf(topic), topic.name) !== undefined;
}

export function isTopicList(value: unknown): boolean {
  return Array.isArray(value) && value.every(isTopic);
}

/**
 * Gives a name or a definition its full name.
 *
 * @param toName throws on an invalid name
 * @throws InvalidConfigurationError for a whole family, because a request's body would then choose the tenant
 */
export function withFullName(topic: unknown, toName: (name: unknown) => string): RouteTopic {
  if (isFamily(topic)) throw new InvalidConfigurationError("route options", [wholeFamily("topic")]);
  return isDefinition(topic) ? (topic as TopicDefinition).named(toName(topic.name)) : toName(topic);
}

/** Identifies a topic together with its definition, because a producer or reader serves only one. */
export function sharingKeyOf(topic: RouteTopic): string {
  if (typeof topic === "string") return topic;
  const parts = partsOf(topic);
  if (!ids.has(parts)) ids.set(parts, ++lastId);
  return `${topic.name}#${ids.get(parts)}`;
}

/**
 * Returns the schema of one definition and its `named()` copies, or undefined for names.
 *
 * @throws InvalidConfigurationError for any other list, or for a request's definition
 */
export function schemaOf(topics: readonly RouteTopic[]): Schema<unknown> | undefined {
  return applyDefinition<{ topics: unknown; schema?: Schema<unknown> }>("route options", { topics }).schema;
}
