// The rules for a definition that servers and proxies share.
import { InvalidConfigurationError, type OptionProblem } from "@pulsewire/client";
import { type AnyDefinition, isDefinition, scopedProblem, withoutDomain } from "@pulsewire/protocol/internal";
import { DEFAULT_NAMESPACE, fullTopicName } from "./wire/topic-of-pattern.ts";

/**
 * Returns why a definition cannot be used here, if there is a reason.
 *
 * @param topic what the definition's name resolves to as a pattern
 * @param kind the kind that the caller needs
 */
export function problemOfDefinition(
  definition: AnyDefinition,
  topic: string,
  kind: AnyDefinition["kind"] = definition.kind,
): OptionProblem | undefined {
  if (definition.kind !== kind) {
    const [expected, given] =
      kind === "topic"
        ? ["from defineTopic() for an event", "a request (use @PulsarRequest or requestFrom())"]
        : ["from defineRequest() for a request", "a topic (use @PulsarEvent or publishTo())"];
    return { option: "the definition", expected, given };
  }
  // Either choice would silently miss a peer: services that use the name, or packages that have no `namespace`.
  const elsewhere = fullTopicName(definition.name, DEFAULT_NAMESPACE);
  if (withoutDomain(topic) === withoutDomain(elsewhere)) return undefined;
  return {
    option: "the definition's name",
    expected: `a full name that means one topic everywhere, as in named("${topic}")`,
    given: `"${definition.name}", which is ${elsewhere} outside NestJS`,
  };
}

/** Accepts any other pattern. @throws InvalidConfigurationError with the result of {@link problemOfDefinition} */
export function checkDefinition(pattern: unknown, topic: string, kind?: AnyDefinition["kind"]): void {
  const problem = isDefinition(pattern) && problemOfDefinition(pattern, topic, kind);
  if (problem) throw new InvalidConfigurationError("topic definition", [scopedProblem(topic, problem)]);
}
