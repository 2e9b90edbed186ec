// Takes topic names apart and derives one from another, for all packages. Unlike `TopicName`, these functions also
// accept scalable topics and segments. They do not validate a name or expand a short one.
import { PARTITION_SUFFIX, partitionIndexOf, TopicName } from "./topic-name.ts";

type Domain = "persistent" | "non-persistent" | "topic" | "segment";

const DOMAIN = /^(persistent|non-persistent|topic|segment):\/\//;
/** `segment://tenant/namespace/topic/<first hash>-<last hash>-<id>` */
const SEGMENT = /^segment(:.*)\/[\da-f]{4}-[\da-f]{4}-(\d+)$/;

export { PARTITION_SUFFIX };
export const DEAD_LETTER_SUFFIX = "DLQ";
export const RETRY_SUFFIX = "RETRY";

/** Returns undefined for a short name. */
export function domainOf(name: string): Domain | undefined {
  return DOMAIN.exec(name)?.[1] as Domain | undefined;
}

export function withoutDomain(name: string): string {
  return name.replace(DOMAIN, "");
}

/** @param name a full name, or `tenant/namespace/topic` */
export function withDomain(domain: Domain, name: string): string {
  return `${domain}://${withoutDomain(name)}`;
}

export function isNonPersistent(name: string): boolean {
  return name.startsWith("non-persistent://");
}

export function isScalable(name: string): boolean {
  return name.startsWith("topic://");
}

export function isSegment(name: string): boolean {
  return name.startsWith("segment://");
}

/** Whether a topic or partition is one of the broker's own. Other names that start with `__` belong to users. */
export function isSystemTopic(name: string): boolean {
  return (
    /^persistent:\/\/pulsar\/system\/(?:transaction_coordinator_assign|__transaction_log_)/.test(name) ||
    /(?:\/__change_events|\/__transaction_buffer_snapshot(?:_segments|_indexes)?|__transaction_pending_ack)$/.test(
      parentTopicOf(name),
    )
  );
}

export function partitionNameOf(topic: string, index: number): string {
  return `${topic}${PARTITION_SUFFIX}${index}`;
}

/** Returns a partition's index or a segment's id, or -1 for any other name. */
export function partitionOf(name: string): number {
  if (isSegment(name)) return Number(SEGMENT.exec(name)?.[2] ?? -1);
  return partitionIndexOf(name.slice(name.lastIndexOf("/") + 1));
}

/** Returns the topic that a partition or segment belongs to. Returns any other name unchanged. */
export function parentTopicOf(name: string): string {
  if (isSegment(name)) return name.replace(SEGMENT, "topic$1");
  return partitionOf(name) < 0 ? name : name.slice(0, name.lastIndexOf(PARTITION_SUFFIX));
}

/** Like {@link parentTopicOf}, but keeps a partition suffix. */
export function withoutSegment(name: string): string {
  return isSegment(name) ? parentTopicOf(name) : name;
}

/** Unlike {@link parentTopicOf}, also shortens `orders-partition-01`, which to Pulsar is a topic of its own. */
export function withoutPartitionSuffix(name: string): string {
  return name.replace(/-partition-\d+$/, "");
}

/** Returns the `persistent://` name that a scalable topic or segment shares its schema with. Other names are unchanged. */
export function classicNameOf(name: string): string {
  return withoutSegment(name).replace(/^topic:/, "persistent:");
}

/** Like `TopicName.restPath`, but also for scalable topics and segments. @throws ProtocolError `INVALID_TOPIC_NAME` */
export function restPathOf(name: string): string {
  if (!isScalable(name) && !isSegment(name)) return TopicName.parse(name).restPath;
  const [tenant, namespace, ...rest] = withoutDomain(name).split("/");
  return `${domainOf(name)}/${tenant}/${namespace}/${encodeURIComponent(rest.join("/"))}`;
}

/**
 * Returns the names that the log of a subscription's transactional acknowledgements may have. Newer brokers use the
 * first, in which the subscription is form-encoded.
 */
export function pendingAckLogsOf(topic: string, subscription: string): [string, ...string[]] {
  const encoded = new URLSearchParams({ "": subscription }).toString().slice(1);
  const nameOf = (part: string): string => `${topic}-${part}__transaction_pending_ack`;
  return encoded === subscription ? [nameOf(encoded)] : [nameOf(encoded), nameOf(subscription)];
}

// Users have messages stored under the names below, so they must never change.

/**
 * Returns an id as it stands in the name of a family's member. A hyphen is escaped where Pulsar would see a partition.
 *
 * @throws URIError for a lone surrogate
 */
export function escapeMemberId(id: string): string {
  return encodeURIComponent(id).replace(/[%!~*'()]|-(?=partition-)/g, (match) =>
    match === "%" ? ":" : `:${match.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

/** The closing `=` separates the id from suffixes such as `-DLQ`. */
export function memberTopicOf(family: string, escapedId: string): string {
  return `${family}=${escapedId}=`;
}

/** A member's name, or that of one of its partitions, retry topics or dead letter topics. */
export interface MemberName {
  readonly family: string;
  readonly escapedId: string;
  /** Empty for the member itself. */
  readonly suffix: string;
}

export function parseMemberName(name: string): MemberName | undefined {
  const [, family, escapedId = "", suffix = ""] = /^((?:.*\/)?[^=/]+)=([\w.:-]+)=(-[^/]*)?$/.exec(name) ?? [];
  return family === undefined ? undefined : { family, escapedId, suffix };
}

/** Returns the escaped id in the name of a member, or of one of its partitions. */
export function escapedIdIn(name: string): string | undefined {
  return /=([\w.:-]+)=(?:-partition-\d+)?$/.exec(name)?.[1];
}

/** Replaces the tenant's id with `{id}`, and keeps any suffix. Returns a name outside a family unchanged. */
export function memberTemplateOf(name: string): string {
  const member = parseMemberName(name);
  return member === undefined ? name : `${memberTopicOf(member.family, "{id}")}${member.suffix}`;
}

export const FAMILY_NAME_RULE = 'free of "=", "-partition-", "-RETRY" and "-DLQ"';

/** Whether the names of members could be derived from this one, and told apart from it. */
export function isFamilyName(name: string): boolean {
  return !/(?:=|-partition-)[^/]*$|-(?:DLQ|RETRY)$/.test(name);
}

/** Keeps a partition suffix, as the Java client does, so each partition has its own dead letter topic. */
export function deadLetterTopicOf(topic: string, subscription: string): string {
  return `${topic}-${subscription}-${DEAD_LETTER_SUFFIX}`;
}

/** Returns the dead letter topic of a worker or NestJS handler, which all partitions of a topic share. */
export function sharedDeadLetterTopicOf(topic: string, subscription: string): string {
  return deadLetterTopicOf(withoutPartitionSuffix(topic), subscription);
}

/** Returns the retry topic, which all partitions of a topic share. */
export function retryTopicOf(topic: string, subscription: string): string {
  return javaRetryTopicOf(parentTopicOf(topic), subscription);
}

/** Returns the Java client's retry topic, which keeps a partition suffix. */
export function javaRetryTopicOf(topic: string, subscription: string): string {
  return `${topic}-${subscription}-${RETRY_SUFFIX}`;
}

/** Returns the dead letter and retry topics that a subscription has for a whole namespace, as in old Java clients. */
export function namespaceTopicsOf(
  domain: Domain,
  namespace: string,
  subscription: string,
): { readonly deadLetterTopic: string; readonly retryTopic: string } {
  const prefix = `${domain}://${namespace}/${subscription}`;
  return { deadLetterTopic: `${prefix}-${DEAD_LETTER_SUFFIX}`, retryTopic: `${prefix}-${RETRY_SUFFIX}` };
}

/** Whether a topic, partition or segment belongs to a default retry topic of the subscription. */
export function isRetryTopic(name: string, subscription: string): boolean {
  // A tenant's id may contain the same text.
  return (parseMemberName(name)?.suffix ?? name).includes(`-${subscription}-${RETRY_SUFFIX}`);
}

/** Returns the topic that a name counts for: its parent topic, without the subscription's default retry suffix. */
export function originTopicOf(topic: string, subscription: string): string {
  const parent = parentTopicOf(topic);
  const suffix = javaRetryTopicOf("", subscription);
  // The Java client's retry topic keeps the suffix of its origin's partition.
  return parent.endsWith(suffix) ? parentTopicOf(parent.slice(0, -suffix.length)) : parent;
}

/** Returns the subscription, if `name` is a default retry or dead letter topic of `origin` or one of its partitions. */
export function subscriptionInCopyTopic(name: string, origin: string): string | undefined {
  // Built here, so that browser bundles can leave it out.
  const ending = new RegExp(`^(?:-partition-\\d+)?-(.+)-(?:${RETRY_SUFFIX}|${DEAD_LETTER_SUFFIX})$`, "s");
  return name.startsWith(origin) ? ending.exec(name.slice(origin.length))?.[1] : undefined;
}

/** Whether a topic or partition holds the subscription's dead letters or retries under a default name. */
export function isDeadLetterOrRetryTopic(name: string, subscription: string): boolean {
  const topic = parentTopicOf(name);
  const deadLetters = deadLetterTopicOf("", subscription);
  // Two pattern consumers would otherwise pass a dead letter back and forth forever, through ever longer names.
  if (topic.endsWith(`-${DEAD_LETTER_SUFFIX}`) && topic.includes(`${deadLetters}-`)) return true;
  return topic.endsWith(deadLetters) || topic.endsWith(retryTopicOf("", subscription));
}
