// Admin requests of `read` and `consume`, which also work without the admin API.
import type { PulsarAdmin } from "@pulsewire/admin";
import { TopicName } from "@pulsewire/protocol";
import { isScalable } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";

const TIMEOUT_MS = 5000;

export function subscriptionsOf(context: Context, topic: string): Promise<string[]> {
  return ask(context, async (admin, options) =>
    isScalable(topic)
      ? Object.keys((await admin.scalableTopics.getStats(topic, options)).subscriptions)
      : await admin.topics.getSubscriptions(topic, options),
  );
}

/** Whether the broker would create a missing topic with partitions. Assumes Pulsar's default if it cannot tell. */
export async function createsPartitions(context: Context, topic: string): Promise<boolean> {
  const type = await ask(context, async (admin, options) => {
    const policy = await admin.namespaces.getAutoTopicCreation(TopicName.parse(topic).namespace.toString(), options);
    if (policy !== undefined) return policy.topicType;
    const path = "/admin/v2/brokers/configuration/runtime";
    return (await admin.request<Record<string, string>>("GET", path, options))["allowAutoTopicCreationType"];
  }).catch(() => undefined);
  return type?.toLowerCase() === "partitioned";
}

async function ask<T>(
  context: Context,
  request: (admin: PulsarAdmin, options: { readonly signal: AbortSignal }) => Promise<T>,
): Promise<T> {
  await context.confirmUrl("adminUrl");
  return await request(context.admin, { signal: AbortSignal.any([context.signal, AbortSignal.timeout(TIMEOUT_MS)]) });
}
