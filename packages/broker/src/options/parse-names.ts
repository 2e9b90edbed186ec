import { TopicName } from "@pulsewire/protocol";
import { type AnyDefinition, reasonOf, topicNameOf } from "@pulsewire/protocol/internal";
import { BrokerError } from "../errors.ts";

export function parseTopic(topic: string | AnyDefinition): TopicName {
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
