import { TopicName } from "@pulsewire/protocol";
import {
  type AnyDefinition,
  formatProblem,
  isFamily,
  reasonOf,
  topicNameOf,
  wholeFamily,
} from "@pulsewire/protocol/internal";
import { BrokerError } from "../errors.ts";

/** Refuses a whole family, of which the caller would only reach the plain topic. */
export function parseTopic(topic: string | AnyDefinition): TopicName {
  return parseTopicOrFamily(oneTopicOf(topic));
}

/** @throws BrokerError INVALID_OPTIONS for a whole family */
export function oneTopicOf(topic: string | AnyDefinition): string {
  if (isFamily(topic)) throw new BrokerError("INVALID_OPTIONS", formatProblem(wholeFamily("topic")));
  return topicNameOf(topic);
}

/** Returns the name of a family's plain topic. */
export function parseTopicOrFamily(topic: string | AnyDefinition): TopicName {
  return parseOption(() => TopicName.parse(topicNameOf(topic)));
}

/** @throws BrokerError INVALID_OPTIONS */
export function parseOption<T>(parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    throw new BrokerError("INVALID_OPTIONS", reasonOf(cause), { cause });
  }
}
