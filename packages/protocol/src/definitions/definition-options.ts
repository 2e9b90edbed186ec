import { invalidOption, type OptionProblem } from "../internal/option-problems.ts";
import type { Schema } from "../schema-info/schema.ts";
import type { TopicDefinition } from "./definition.ts";
import { type DefinitionParts, isDefinition, isFamily, partsOf, topicNameOf } from "./definition-parts.ts";

/** A topic's name or its definition. */
export type TopicOption<T, Input = unknown> = string | TopicDefinition<T, Input>;

/** The same options, with names in `topic` and `topics`. */
export type WithNames<Options> = Options & {
  readonly topic?: string | undefined;
  readonly topics?: readonly string[] | undefined;
};

/** The refusal of a family, for the paths that work on one topic. */
export function wholeFamily(option: string): OptionProblem {
  return { option, given: "a family", expected: "one tenant's topic, from for(id)" };
}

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
): WithNames<Options> {
  const { topic, topics, schema } = Object(options) as Readonly<Record<string, unknown>>;
  const isList = Array.isArray(topics);
  const given: readonly unknown[] = isList ? topics : [topic];
  const parts = partsOf(given.find(isDefinition));
  if (parts === undefined) return options as WithNames<Options>;
  const option = isList ? "topics" : "topic";
  if (parts.reply !== undefined) throw toError({ option, given: "a request", expected: "from defineTopic()" });
  if (given.some(isFamily)) throw toError(wholeFamily(option));
  if (schema !== undefined) throw toError(invalidOption("schema", schema, "omitted with a topic definition"));
  // One consumer has one schema.
  if (given.some((each) => partsOf(each) !== parts)) {
    throw toError({ option, given: "a mix", expected: "only names, or one definition and its named() copies" });
  }
  const names = isList ? given.map(topicNameOf) : topicNameOf(topic);
  return { ...options, [option]: names, schema: schemaOf(parts) } as WithNames<Options>;
}
