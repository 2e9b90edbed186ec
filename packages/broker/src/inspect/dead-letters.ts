import { TopicName } from "@pulsewire/protocol";
import {
  DEAD_LETTER_SUFFIX,
  memberTemplateOf,
  parentTopicOf,
  sharedDeadLetterTopicOf,
} from "@pulsewire/protocol/internal";
import { type InspectedCore, membersOf, TopicView } from "./inspect-topic.ts";
import type { InspectedMessage } from "./inspected-message.ts";

/** Finds dead letters by their origin, because lists, patterns and `deadLetter.topic` store them under other names. */
export async function deadLettersOf(
  core: InspectedCore,
  topic: TopicName,
  subscription: string,
  isFamily: boolean,
): Promise<InspectedMessage[]> {
  const sources = [topic.toString(), ...(isFamily ? [membersOf(topic)] : [])];
  const origins = sources.map(parentTopicOf);
  const defaultTopics = sources.map((source) => sharedDeadLetterTopicOf(source, subscription));
  const nameOf = (name: string): string => (isFamily ? memberTemplateOf(parentTopicOf(name)) : parentTopicOf(name));
  const loaded = Array.from(core.topics.loaded, ({ name }) => name.toString());
  const found: InspectedMessage[] = [];
  for (const name of new Set([...core.topics.list(topic.namespace, "PERSISTENT"), ...loaded])) {
    const view = new TopicView(core, TopicName.parse(name));
    const isDefault = defaultTopics.includes(nameOf(name));
    // Retries and forwarded messages have the same properties, but not the name of a dead letter producer.
    const messages = await view.messagesFrom((producer) => isDefault || producer.endsWith(`-${DEAD_LETTER_SUFFIX}`));
    for (const message of messages) {
      const { REAL_TOPIC: realTopic = "", REAL_SUBSCRIPTION: realSubscription } = message.properties;
      if (isDefault || (origins.includes(nameOf(realTopic)) && realSubscription === subscription)) found.push(message);
    }
  }
  return found;
}
