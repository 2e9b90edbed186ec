// What the Pulsewire packages read from a definition.
import type { Schema } from "../schema-info/schema.ts";
import type { StandardValidator } from "../validation/standard-schema.ts";
import type { WhenMissing } from "../validation/when-missing.ts";
import type { DefinitionOptions, RequestDefinition, TopicDefinition, TopicFamily, TopicPer } from "./definition.ts";

/** A registered symbol, so that two copies of this package accept each other's definitions. */
export const DEFINITION_PARTS: unique symbol = Symbol.for("pulsewire.definition");

/** @inline */
export type AnyDefinition = TopicDefinition | RequestDefinition;

/**
 * Encodes a value and derives its key.
 *
 * @param given the key that the publisher set
 * @throws what the schema or the key function throws, or TypeError if `given` is another key
 */
export type KeyedEncode = (
  schema: Pick<Schema<unknown>, "encode">,
  value: unknown,
  given?: unknown,
) => { readonly payload: Uint8Array; readonly key: string | undefined };

/** A definition, its `named()` copies and its members share one such object. */
export interface DefinitionParts {
  /** The definition's own schema, or a JSON schema that validates but registers nothing. */
  readonly schema: Schema<unknown>;
  readonly validator: StandardValidator | undefined;
  readonly maxValidationBytes?: number | undefined;
  readonly avroDefinition: object | string | false | undefined;
  /** The option as it was given. It may contain itself. */
  readonly whenMissing: WhenMissing | undefined;
  /** Set if the definition has a key. */
  readonly encodeWithKey: KeyedEncode | undefined;
  readonly keyGroups?: number | undefined;
  readonly hashingScheme?: DefinitionOptions<unknown>["hashingScheme"];
  /** Set for a request. It registers nothing, because one reply topic carries the replies to all requests. */
  readonly reply: Schema<unknown> | undefined;
  readonly storeRequests?: boolean | undefined;
  /** Set for a family, and for its members too. */
  readonly topicPer?: TopicPer<unknown> | undefined;
}

/** Returns undefined for anything but a definition. */
export function partsOf(definition: AnyDefinition): DefinitionParts;
export function partsOf(value: unknown): DefinitionParts | undefined;
export function partsOf(value: unknown): DefinitionParts | undefined {
  return Object(value)[DEFINITION_PARTS];
}

export function isDefinition(value: unknown): value is AnyDefinition {
  return partsOf(value) !== undefined;
}

/** Whether the value stands for all topics of a `topicPer`, and not for one of them. */
export function isFamily(value: unknown): value is TopicFamily {
  return isDefinition(value) && (value as Partial<TopicFamily>).for !== undefined;
}

/** Returns the definition of the topic with the family's own name, which has the backlog from before `topicPer`. */
export function plainTopicOf<Value, Input>(family: TopicFamily<Value, Input>): TopicDefinition<Value, Input> {
  const plain = { ...family, for: undefined };
  return plain;
}

/** Returns a definition's name, and any other value unchanged. */
export function topicNameOf<T>(topic: T | AnyDefinition): T | string {
  return isDefinition(topic) ? topic.name : topic;
}
