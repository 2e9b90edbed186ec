// Lists what each kind of route needs, for the file of `pulsewire apply` and for the readiness check.
import { InvalidConfigurationError, type TopicDeclaration } from "@pulsewire/client";
import { pageNeed, topicNeed, withProducer, withSubscription } from "@pulsewire/client/internal";
import { invalidOption } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { knownTopics } from "./broker/chosen-topic.ts";
import { type PublishOptions, type ResolvedPublishOptions, resolvePublishOptions } from "./publish/publish-options.ts";
import { type PullOptions, type ResolvedPullOptions, resolvePullOptions } from "./pull/pull-options.ts";
import { type ResolvedSseOptions, resolveSharedSseOptions, type SharedSseOptions } from "./sse/sse-options.ts";

/**
 * Returns what `pulsar.publish(options)` needs. A `topic` function needs `allowTopics`. If it picks a tenant's topic, list
 * the family instead, as in `{ topic: jobs, actions: ["produce"] }`.
 *
 * @throws InvalidConfigurationError listing every invalid option
 */
export function publishTopics(options: PublishOptions<string | TopicDefinition, unknown>): TopicDeclaration[] {
  return requireListed(publishNeeds(resolvePublishOptions(options)));
}

/**
 * Returns what `pulsar.sse(options)` or `pulsar.sse.shared(options)` needs. A `topic` function needs `allowTopics`.
 *
 * @throws InvalidConfigurationError listing every invalid option
 */
export function sseTopics(options: SharedSseOptions<string | TopicDefinition, never, unknown>): TopicDeclaration[] {
  return requireListed(sseNeeds(resolveSharedSseOptions(options)));
}

/**
 * Returns what `pulsar.pull(options)` needs.
 *
 * @throws InvalidConfigurationError listing every invalid option
 */
export function pullTopics(options: PullOptions<string | TopicDefinition>): TopicDeclaration[] {
  return pullNeeds(resolvePullOptions(options));
}

export function publishNeeds(options: ResolvedPublishOptions): TopicDeclaration[] {
  return knownTopics(options).map((topic) => withProducer(topicNeed(topic, ["produce"], options.schema), options));
}

export function sseNeeds(options: ResolvedSseOptions): TopicDeclaration[] {
  return knownTopics(options).map((topic) => pageNeed(topic, ["consume"]));
}

export function pullNeeds({ allow }: ResolvedPullOptions): TopicDeclaration[] {
  return [...allow.values()].map(({ topic, subscription, subscriptionInitialPosition }) =>
    withSubscription(
      { ...topicNeed(topic, ["consume"]), consumers: [{ type: "Shared", subscription }] },
      subscription,
      subscriptionInitialPosition,
    ),
  );
}

function requireListed(needs: TopicDeclaration[]): TopicDeclaration[] {
  if (needs.length > 0) return needs;
  const expected =
    "set for a topic function; otherwise list the namespace, as in { namespace, actions }, or a family, as in { topic, actions }";
  throw new InvalidConfigurationError("route options", [invalidOption("allowTopics", undefined, expected)]);
}
