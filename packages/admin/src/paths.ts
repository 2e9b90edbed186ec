// Turns names and numbers into path segments, so that no argument can select another route.
import { InvalidConfigurationError, InvalidTopicNameError } from "@pulsewire/client";
import { NamespaceName, ProtocolError, TopicName } from "@pulsewire/protocol";
import { classicNameOf, invalidOption, isScalable, partitionNameOf, partitionOf } from "@pulsewire/protocol/internal";

/**
 * Returns a topic's escaped REST path, such as `/admin/v2/persistent/public/default/orders`. Accepts short names.
 *
 * @throws InvalidTopicNameError
 */
export function topicPath(topic: string): string {
  const { domain, namespace, localName } = parseTopic(topic);
  return `/admin/v2/${domain}/${namespaceSegments(namespace.toString())}/${segment("topic", localName)}`;
}

/**
 * Returns a namespace's REST path, such as `/admin/v2/namespaces/public/default`.
 *
 * @throws InvalidTopicNameError
 */
export function namespacePath(namespace: string): string {
  return `/admin/v2/namespaces/${namespaceSegments(namespace)}`;
}

export function subscriptionPath(topic: string, subscription: string): string {
  // Brokers decode this name twice, which also makes "." and ".." addressable.
  const once = /^\.\.?$/.test(subscription)
    ? subscription.replaceAll(".", "%2E")
    : segment("subscription", subscription);
  return `${topicPath(topic)}/subscription/${encodeURIComponent(once)}`;
}

export function namespaceSegments(namespace: string): string {
  const { tenant, cluster, localName } = parseName("namespace", namespace, (text) => NamespaceName.parse(text));
  if (cluster !== undefined) {
    const problem = "must be tenant/namespace; names with a cluster are not supported";
    throw new InvalidTopicNameError(`namespace ${JSON.stringify(namespace)} ${problem}`);
  }
  return `${segment("tenant", tenant)}/${segment("namespace", localName)}`;
}

export function parseTopic(topic: string): TopicName {
  return parseName("topic", topic, (text) => {
    if (!isScalable(text)) return TopicName.parse(text);
    const advice = "use admin.scalableTopics, which needs Pulsar 5";
    throw new InvalidTopicNameError(`${JSON.stringify(text)} is a scalable topic; ${advice}`);
  });
}

/** Also accepts `topic://` names, for routes that have no domain. */
export function parseAnyTopic(topic: string): TopicName {
  return parseName("topic", topic, (text) => TopicName.parse(isScalable(text) ? classicNameOf(text) : text));
}

/** Returns the names of a topic's partitions, or its own name if it has none. */
export function partitionsOf(topic: string, count: number): string[] {
  return count === 0 ? [topic] : Array.from({ length: count }, (_, index) => partitionNameOf(topic, index));
}

/** Returns "partition 1", "partitions 0, 2" and so on. */
export function describePartitions(names: readonly string[]): string {
  return `partition${names.length === 1 ? "" : "s"} ${names.map(partitionOf).join(", ")}`;
}

/** URL parsers and proxies resolve "." and ".." even when they are percent-encoded. */
export function segment(name: string, value: string): string {
  if (typeof value === "string" && !/^\.{0,2}$|\p{Surrogate}/u.test(value)) return encodeURIComponent(value);
  throw invalidArgument(name, value, 'a non-empty string other than "." and ".."');
}

/** In a path, NaN would select no route. In a body it becomes null, which removes a policy. */
export function checkInteger<T extends number | bigint>(name: string, value: T, bits: 32 | 64 = 64): T {
  const isInteger = typeof value === "bigint" || Number.isSafeInteger(value);
  if (isInteger && value >= 0 && value < 2n ** BigInt(bits - 1)) return value;
  throw invalidArgument(name, value, `a non-negative ${bits}-bit integer`);
}

/** Returns milliseconds since the epoch. Today's time in seconds would replay a topic, and in microseconds skip it. */
export function checkTime(time: Date | number): number {
  const ms = checkInteger("time", time?.valueOf());
  const isOtherUnit = !(time instanceof Date) && ((ms >= 1e9 && ms < 4e9) || (ms >= 1e15 && ms < 4e15));
  if (!isOtherUnit) return ms;
  throw invalidArgument("time", time, `a Date or milliseconds since the epoch, not ${ms < 1e15 ? "" : "micro"}seconds`);
}

export function invalidArgument(option: string, given: unknown, expected: string): Error {
  return new InvalidConfigurationError("argument", [invalidOption(option, given, expected)]);
}

function parseName<T>(name: string, text: string, parse: (text: string) => T): T {
  if (typeof text !== "string") throw invalidArgument(name, text, "a string");
  try {
    return parse(text);
  } catch (cause) {
    if (!ProtocolError.isProtocolError(cause)) throw cause;
    throw new InvalidTopicNameError(`invalid ${name} name: ${cause.reason}`, { cause });
  }
}
