import { invalidOption, type OptionProblem } from "../internal/option-problems.ts";
import type { Schema } from "../schema-info/schema.ts";
import type { TopicDefinition } from "./definition.ts";
import { type DefinitionParts, isDefinition, partsOf, topicNameOf } from "./definition-parts.ts";

/**
 * The default of a method's `Name extends string` type parameter. It selects both branches of a conditional type.
 */
// biome-ignore lint/suspicious/noExplicitAny: no other default can be wider than its constraint
export type AnyName = any;

/**
 * A name or a definition in a call, where `Name` has its default. A mock or an override gets the constraint instead, so
 * one that reads `topic` as a string keeps compiling.
 */
export type TopicOption<Name, T, Input = unknown> = Name extends string ? string : TopicDefinition<T, Input>;

/**
 * Replaces the definitions in `topic` or `topics` with their names and a `schema`. Returns options without a
 * definition unchanged.
 *
 * @throws the result of `toError` if the options contradict the definition
 */
export function withoutDefinitions<Options>(
  options: Options,
  schemaOf: (parts: DefinitionParts) => Schema<unknown>,
  toError: (problem: OptionProblem) => Error,
): Options {
  const { topic, topics, schema } = Object(options) as Readonly<Record<string, unknown>>;
  const isList = Array.isArray(topics);
  const given: readonly unknown[] = isList ? topics : [topic];
  const parts = partsOf(given.find(isDefinition));
  if (parts === undefined) return options;
  const option = isList ? "topics" : "topic";
  if (parts.reply !== undefined) throw toError({ option, given: "a request", expected: "from defineTopic()" });
  if (schema !== undefined) throw toError(invalidOption("schema", schema, "omitted with a topic definition"));
  // One consumer has one schema.
  if (given.some((each) => partsOf(each) !== parts)) {
    throw toError({ option, given: "a mix", expected: "only names, or one definition and its named() copies" });
  }
  return { ...options, [option]: isList ? given.map(topicNameOf) : topicNameOf(topic), schema: schemaOf(parts) };
}
