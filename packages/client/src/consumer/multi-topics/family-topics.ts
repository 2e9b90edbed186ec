// The topics that a handler of a family finds while it runs: each tenant's own, and its retry topic.
import {
  fullName,
  originTopicOf,
  parentTopicOf,
  parseMemberName,
  retryTopicOf,
  sharedDeadLetterTopicOf,
} from "@pulsewire/protocol/internal";
import { parseTopic } from "../../topics/topic-partitions.ts";
import type { DeadLetterPolicy } from "../dead-letter/dead-letter-policy.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { TopicDiscoveryOptions } from "./topic-discovery.ts";

/** Covers a broker that cannot watch a namespace. */
const POLL_MS = 5000;

/** The default of Apache Pulsar's `subscriptionPatternMaxLength`. A watch with a longer pattern reports nothing. */
const MAX_PATTERN_LENGTH = 50;

/** @param options those of the handler, whose `topic` is the family's plain topic */
export function familySelectionOf<T>({
  topic,
  subscription,
  retryEnable,
}: ResolvedConsumerOptions<T>): Pick<TopicDiscoveryOptions, "pattern" | "mode" | "discoveryPeriodMs"> {
  const family = fullName(topic);
  const { namespace, localName } = parseTopic(family);
  // The broker's pattern only has to match enough, so it ends before any character that would need an escape.
  const start = /^[\w.=-]*/.exec(`${localName}=`)?.[0];
  const matches = (name: string): boolean => {
    const member = parseMemberName(parentTopicOf(name));
    if (member?.family !== family) return false;
    return member.suffix === "" || (retryEnable && member.suffix === retryTopicOf("", subscription));
  };
  const brokerPattern = `${`.*/${start}`.slice(0, MAX_PATTERN_LENGTH - 2)}.*`;
  const pattern = { namespace: namespace.toString(), brokerPattern, matches };
  return { pattern, mode: "PERSISTENT", discoveryPeriodMs: POLL_MS };
}

/** Gives each topic of a family the retry and dead letter topics that a handler of that topic alone would have. */
export function familyPolicyOf(policy: DeadLetterPolicy, topic: string, subscription: string): DeadLetterPolicy {
  const origin = originTopicOf(topic, subscription);
  const copyTopics = {
    deadLetterTopic: sharedDeadLetterTopicOf(origin, subscription),
    retryLetterTopic: retryTopicOf(origin, subscription),
  };
  if (parseMemberName(origin) === undefined) return { ...policy, ...copyTopics };
  // No consumer has subscribed before the first retry, and a topic without a subscription keeps nothing.
  const retryLetterProducer = { ...policy.retryLetterProducer, initialSubscriptionName: subscription };
  return { ...policy, ...copyTopics, retryLetterProducer };
}
