import { isNonPersistent } from "@pulsewire/protocol/internal";
import { topicNeed } from "../needs/needs.ts";
import type { TopicDeclaration } from "../needs/topic-declaration.ts";
import type { Destination, SettingsOf } from "./producers.ts";
import type { ReplyTopic } from "./reply-topic.ts";

export interface CallerPlan {
  readonly replyTopic: ReplyTopic;
  /** The destinations that must accept a producer before the instance is ready. */
  readonly routes: readonly Destination[];
  readonly settingsOf: SettingsOf;
}

/** Lists the topics that a caller sends to, and its reply topic. Only a service knows its control topic. */
export function callerNeeds({ replyTopic, routes, settingsOf }: CallerPlan): TopicDeclaration[] {
  const { topic, subscription, kind } = replyTopic;
  const needs = routes.map((to): TopicDeclaration => {
    const need = topicNeed(to.topic, ["produce"], settingsOf(to.topic, to.definition).schema);
    // A name may be that of a request too.
    return to.definition?.kind === "topic" ? need : { ...need, replyTopic: kind === "temporary" ? null : topic };
  });
  if (kind === "temporary") return needs;
  return [...needs, { topic, subscriptions: isNonPersistent(topic) ? [] : [subscription], actions: ["consume"] }];
}
