import type { OptionProblem } from "@pulsewire/client";
import { type DefinitionParts, invalidOption, partsOf, scopedProblem } from "@pulsewire/protocol/internal";
import { problemOfDefinition } from "../definitions.ts";
import type { Registration } from "./plan-consumers.ts";

/** Returns the definition of one consumer's handlers, if they have one, and adds what contradicts it to `problems`. */
export function definitionOf(group: readonly Registration[], problems: OptionProblem[]): DefinitionParts | undefined {
  const [parts, other] = new Set(group.flatMap(({ definition }) => partsOf(definition) ?? []));
  if (parts === undefined) return undefined;
  if (other !== undefined) {
    problems.push({
      option: "the definition",
      given: "several",
      expected: "the same for all handlers of the subscription",
    });
  }
  for (const { definition, topic, isEvent, options } of group) {
    const problem = definition && problemOfDefinition(definition, String(topic), isEvent ? "topic" : "request");
    if (problem) problems.push(problem);
    if (options.schema) problems.push(invalidOption("schema", options.schema, "omitted with a topic definition"));
  }
  return parts;
}

/** A method has one payload type, so all its topics need the same definition. */
export function checkTopicLists(registrations: readonly Registration[], problems: OptionProblem[]): void {
  for (const { topic, options, definition } of registrations) {
    // Nest registers a method once for each topic, with the same options object.
    const first = registrations.find((other) => other.options === options);
    if (partsOf(first?.definition) === partsOf(definition)) continue;
    const expected = "only names, or one definition and its named() copies";
    problems.push(scopedProblem(String(topic), { option: "the handler's topics", given: "a mix", expected }));
  }
}
