// Turns the names of scalable topics and their subscriptions into paths.
import { type CallOptions, InvalidTopicNameError } from "@pulsewire/client";
import { expectedStreamSubscription, scalableTopicNameProblem } from "@pulsewire/protocol/internal";
import { Brokers } from "../cluster.ts";
import { invalidArgument, namespaceSegments, parseAnyTopic, segment } from "../paths.ts";
import type { WebService } from "../web-service.ts";

export function listPath(namespace: string): string {
  return `/admin/v2/scalable/${namespaceSegments(namespace)}`;
}

/** Returns why no request can address a scalable topic of this name. */
export function nameProblem(topic: string): string | undefined {
  const { localName, isPersistent } = parseAnyTopic(topic);
  if (!isPersistent) return "a scalable topic must be persistent";
  // URL parsers resolve "." and ".." even when they are percent-encoded.
  return scalableTopicNameProblem(localName.replaceAll(/%2e/gi, "."));
}

/** Returns the path with the name as it is. @throws InvalidTopicNameError */
export function unescapedPath(topic: string): string {
  const problem = nameProblem(topic);
  if (problem !== undefined) throw invalidName(topic, `${problem}; Pulsar 5.0.1 cannot manage or delete any other`);
  const { namespace, localName } = parseAnyTopic(topic);
  return `${listPath(namespace.toString())}/${localName}`;
}

/** Returns the path for creation, migration and permissions, where every broker decodes the name. */
export function escapedPath(topic: string): string {
  return unescapedPath(topic).replace(/[^/]+$/, encodeURIComponent);
}

/**
 * Returns the path for the other routes, which decode the name only since Pulsar 5.0.2. That matters only for a name
 * with `%`, where the wrong form addresses another topic.
 */
export async function scalablePath(service: WebService, topic: string, call: CallOptions): Promise<string> {
  const path = unescapedPath(topic);
  if (!parseAnyTopic(topic).localName.includes("%")) return path;
  const version = await new Brokers(service).getVersion(call);
  return /^5\.0\.[01]\b/.test(version) ? path : escapedPath(topic);
}

/** @throws InvalidTopicNameError */
export function checkNewName(topic: string): void {
  unescapedPath(topic);
  if (parseAnyTopic(topic).isPartition) throw invalidName(topic, "a scalable topic must not be named like a partition");
}

/** With another name, a queue subscription would also get the wrong cursors, or delete those of another. */
export function subscriptionRoute(subscription: string): string {
  const route = `/subscriptions/${segment("subscription", subscription)}`;
  const expected = expectedStreamSubscription(subscription);
  if (expected !== undefined) throw invalidArgument("subscription", subscription, expected);
  return route;
}

function invalidName(topic: string, problem: string): Error {
  return new InvalidTopicNameError(`invalid topic ${JSON.stringify(topic)}: ${problem}`);
}
