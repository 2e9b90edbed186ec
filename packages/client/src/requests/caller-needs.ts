import { type AnyDefinition, isNonPersistent } from "@pulsewire/protocol/internal";
import { familyOf, topicNeed, withProducer } from "../needs/needs.ts";
import type { TopicDeclaration } from "../needs/topic-declaration.ts";
import type { Destination, SettingsOf } from "./producers.ts";
import type { ReplyTopic } from "./reply-topic.ts";
import { isUnstored, unstoredTopicOf, withPartitions } from "./unstored.ts";

export interface CallerPlan {
  readonly replyTopic: ReplyTopic;
  /** The destinations that must accept a producer before the instance is ready. */
  readonly routes: readonly Destination[];
  readonly settingsOf: SettingsOf;
  readonly storeRequests: boolean;
}

/** Returns the topic for the replies to a definition, or else to a plain name. */
function replyTopicFor({ replyTopic, storeRequests }: CallerPlan, definition?: AnyDefinition): ReplyTopic {
  return isUnstored(definition, storeRequests)
    ? { ...replyTopic, topic: unstoredTopicOf(replyTopic.topic) }
    : replyTopic;
}

/** Returns one request for each reply topic that the caller is known to need. Undefined stands for a plain name. */
export function requestKindsOf({ routes, storeRequests }: CallerPlan): (AnyDefinition | undefined)[] {
  const requests = routes.map(({ definition }) => definition).filter((each) => each?.kind !== "topic");
  if (requests.length === 0) return [undefined];
  return [...new Map(requests.map((each) => [isUnstored(each, storeRequests), each])).values()];
}

/** Lists the topics that a caller sends to, and its reply topics. Only a service knows its control topic. */
export function callerNeeds(plan: CallerPlan): TopicDeclaration[] {
  const needs = plan.routes.map((to): TopicDeclaration => {
    const { schema, encryptionKeys = [] } = plan.settingsOf(to.topic, to.definition);
    const named = familyOf(to.definition) && to.definition?.named(to.topic);
    const need = withProducer(topicNeed(named ?? to.topic, ["produce"], schema), { schema, encryptionKeys });
    const { topic, kind } = replyTopicFor(plan, to.definition);
    // A name may be that of a request too.
    if (to.definition?.kind === "topic") return need;
    return withPartitions(
      { ...need, replyTopic: kind === "temporary" ? null : topic },
      isUnstored(to.definition, plan.storeRequests),
    );
  });
  return [...needs, ...replyNeeds(plan)];
}

export function replyNeeds(plan: CallerPlan): TopicDeclaration[] {
  if (plan.replyTopic.kind === "temporary") return [];
  return requestKindsOf(plan).map((definition) => {
    const { topic, subscription } = replyTopicFor(plan, definition);
    const subscriptions = isNonPersistent(topic) ? [] : [subscription];
    // One instance needs no more than this. Several also share a Failover subscription.
    const consumers = [{ type: "Exclusive", subscription: subscriptions[0] }] as const;
    return withPartitions(
      { topic, subscriptions, consumers, actions: ["consume"] },
      isUnstored(definition, plan.storeRequests),
    );
  });
}
