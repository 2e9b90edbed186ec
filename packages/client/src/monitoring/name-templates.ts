// Random names would add series and span names with every restart, and a family's members with every tenant. So
// telemetry groups them under a template. Span attributes keep the full name.
import { memberTemplateOf } from "@pulsewire/protocol/internal";

const UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";

/** The temporary topics of callers. The name is all that the other side knows about them. */
const TEMPORARY_TOPIC = new RegExp(`(?<=/(?:reply|cancel)-)${UUID}$`, "u");

/** The subscriptions of NestJS, callers and readers. A user's own name may end in a UUID and still be stable. */
const RANDOM_SUBSCRIPTION = new RegExp(
  `(?<=-broadcast-|^cancellations-|(?:^|-)replies-)${UUID}$|(?<=(?:^|-)reader-)[0-9a-f]{10}(?:-scan-[a-z]+)?$`,
  "u",
);

export function isTemporaryTopic(topic: string): boolean {
  return TEMPORARY_TOPIC.test(topic);
}

/** Replaces a tenant's id, or the random part of a temporary topic's name, with `{id}`. Other names are unchanged. */
export function topicTemplateOf(topic: string): string {
  return memberTemplateOf(topic).replace(TEMPORARY_TOPIC, "{id}");
}

/** Replaces the random part of a generated subscription name with `{id}`. Returns any other name unchanged. */
export function subscriptionTemplateOf(subscription: string): string {
  return subscription.replace(RANDOM_SUBSCRIPTION, "{id}");
}
