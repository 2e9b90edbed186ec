import { InvalidConfigurationError } from "@pulsewire/client";
import { isDefinition, isFamily, partsOf, type Resolved, topicNameOf } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { type Decision, requireAllowed } from "../http/authorization.ts";
import type { Callbacks } from "../http/callbacks.ts";
import { HttpProblem } from "../http/http-problem.ts";
import type { Origin } from "../http/route-log.ts";
import type { OptionReader } from "../option-reader.ts";
import { isTopicList, type RouteTopic, sharingKeyOf, withFullName } from "./route-topic.ts";
import { configuredTopic, fullTopicName } from "./topic-name.ts";

interface TopicRuleOptions {
  readonly allowTopics?: readonly RouteTopic[] | undefined;
  readonly allowScalableTopics?: boolean | undefined;
  readonly authorize?: ((request: Request, topic: string) => Decision | Promise<Decision>) | undefined;
}

type TopicRules = Resolved<TopicRuleOptions, "allowTopics" | "authorize">;

/** Reads the options that limit which topics a route's callers can reach. */
export function readTopicRules(read: OptionReader<TopicRuleOptions>): TopicRules {
  const allowTopics = read.checked("allowTopics", isTopicList, "an array of non-empty strings or topic definitions");
  // A family's entry would let a caller who names the topic choose any tenant.
  if (allowTopics?.some(isFamily)) {
    const expected = "omitted, with a topic function that returns for(id) of the caller's tenant";
    throw new InvalidConfigurationError("route options", [{ option: "allowTopics", given: "a family", expected }]);
  }
  return {
    allowTopics,
    allowScalableTopics: read.boolean("allowScalableTopics", read.has("allowTopics")),
    authorize: read.callback("authorize"),
  };
}

export interface TopicOptions extends TopicRules {
  readonly topic: RouteTopic | ((request: Request) => RouteTopic | Promise<RouteTopic>);
}

export interface TopicsOptions extends TopicRules {
  readonly topic: Chosen | ((request: Request) => Chosen | Promise<Chosen>);
}

type Chosen = RouteTopic | readonly RouteTopic[];

/** Returns the topics that a route's options name, so that they can be checked at the start. */
export function knownTopics({ topic, allowTopics = [] }: TopicsOptions): readonly RouteTopic[] {
  return typeof topic === "function" ? allowTopics : fixedTopics(topic, allowTopics);
}

/** Returns the topics that every request of a route uses. */
export function fixedTopicsOf({ topic, allowTopics }: TopicsOptions): readonly RouteTopic[] {
  return typeof topic === "function" ? [] : fixedTopics(topic, allowTopics);
}

/** Describes a route for the log. @param kind such as "publish route" */
export function originOf(kind: string, options: TopicsOptions): Origin {
  const names = fixedTopicsOf(options).map(topicNameOf);
  if (names.length > 0) return { name: `the ${kind} for ${names.join(", ")}` };
  return { name: `a ${kind} with a topic function`, isTopicOpen: options.allowTopics === undefined };
}

/**
 * Returns a function that resolves and authorizes a request's topic, under its full name. The function fails with
 * an HttpProblem: 400 for an invalid name, otherwise 403 or the status from `authorize`.
 *
 * @throws InvalidConfigurationError if a configured topic name is invalid
 */
export function topicChooser(
  { topic, ...rules }: TopicOptions,
  callbacks: Callbacks,
): (request: Request) => RouteTopic | Promise<RouteTopic> {
  if (typeof topic !== "function" && rules.authorize === undefined) {
    const [fixed = ""] = fixedTopics(topic, rules.allowTopics);
    return () => fixed;
  }
  // Rejects an array supplied by the request in place of a single name.
  const one = typeof topic !== "function" ? topic : async (request: Request) => [await topic(request)];
  const choose = topicsChooser({ ...rules, topic: one }, callbacks);
  return async (request) => {
    const [chosen = ""] = await choose(request);
    return chosen;
  };
}

/** Like `topicChooser`, for multiple topics. Names are deduplicated and sorted. */
export function topicsChooser(
  { topic, allowTopics, allowScalableTopics, authorize }: TopicsOptions,
  callbacks: Callbacks,
): (request: Request) => Promise<readonly RouteTopic[]> {
  const allowed = allowTopics && allowedTopics(allowTopics);
  const fixed = typeof topic === "function" ? undefined : fixedTopics(topic, allowTopics);
  const toName = (name: unknown): string => fullTopicName(name, allowScalableTopics);
  return async (request) => {
    const topics =
      fixed ??
      listed(typeof topic === "function" ? await callbacks.wait("topic", topic(request)) : topic, toName, allowed);
    const names = topics.map(topicNameOf);
    if (fixed === undefined && names.some((name) => allowed?.has(name) === false)) {
      throw new HttpProblem(403, "FORBIDDEN", "Access to this topic is denied.");
    }
    if (authorize !== undefined) {
      for (const name of names)
        requireAllowed(await callbacks.wait("authorize", authorize(request, name)), callbacks.logger);
    }
    return topics;
  };
}

/** Keys the topics by full name. @throws InvalidConfigurationError */
function allowedTopics(allowTopics: readonly RouteTopic[]): ReadonlyMap<string, RouteTopic> {
  const allowed = new Map<string, RouteTopic>();
  for (const given of allowTopics) {
    const topic = withFullName(given, (name) => configuredTopic("allowTopics", name));
    const name = topicNameOf(topic);
    if (partsOf(allowed.get(name) ?? topic) !== partsOf(topic)) {
      const problem = {
        option: "allowTopics",
        given: `${name} twice`,
        expected: "a list with one entry for each topic",
      };
      throw new InvalidConfigurationError("route options", [problem]);
    }
    allowed.set(name, topic);
  }
  return allowed;
}

function fixedTopics(topic: Chosen, allowTopics: readonly RouteTopic[] = []): readonly RouteTopic[] {
  return listed(topic, (name) => configuredTopic("topic", name), allowedTopics(allowTopics.filter(isDefinition)));
}

/**
 * @param toName throws on an invalid name
 * @param allowed gives a name its definition, so that a caller cannot skip validation by naming the topic
 */
function listed(
  chosen: Chosen,
  toName: (name: unknown) => string,
  allowed?: ReadonlyMap<string, RouteTopic>,
): readonly RouteTopic[] {
  const given: readonly unknown[] = Array.isArray(chosen) && chosen.length > 0 ? chosen : [chosen];
  const topics = given
    .map((topic) => withFullName(topic, toName))
    .map((topic) => (typeof topic === "string" ? (allowed?.get(topic) ?? topic) : topic));
  const unique = new Map(topics.map((topic) => [sharingKeyOf(topic), topic]));
  return [...unique.values()].sort((a, b) => (topicNameOf(a) < topicNameOf(b) ? -1 : 1));
}
