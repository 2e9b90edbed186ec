// Turns the names of scalable topics and their subscriptions into paths.
import { InvalidTopicNameError } from "@pulsewire/client";
import { expectedStreamSubscription, scalableTopicNameProblem } from "@pulsewire/protocol/internal";
import { invalidArgument, namespaceSegments, parseAnyTopic, segment } from "../paths.ts";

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

/** Returns the path for most routes, on which Pulsar 5.0.1 does not decode the name. @throws InvalidTopicNameError */
export function scalablePath(topic: string): string {
  const problem = nameProblem(topic);
  if (problem !== undefined) throw invalidName(topic, `${problem}; Pulsar cannot manage or delete any other`);
  const { namespace, localName } = parseAnyTopic(topic);
  return `${listPath(namespace.toString())}/${localName}`;
}

/** Returns the path for creation, migration and permissions, where the broker decodes the name. */
export function escapedPath(topic: string): string {
  return scalablePath(topic).replace(/[^/]+$/, encodeURIComponent);
}

/** @throws InvalidTopicNameError */
export function checkNewName(topic: string): void {
  scalablePath(topic);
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
