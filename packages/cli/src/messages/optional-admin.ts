// Admin requests of `read`, `consume` and `perf`, which also work without the admin API.
import type { PulsarAdmin } from "@pulsewire/admin";
import { TopicName } from "@pulsewire/protocol";
import { anySignal, untilAborted } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { CommandError, TwoClustersError } from "../errors.ts";

const TIMEOUT_MS = 5000;

/** Whether the broker would create a missing topic with partitions. Assumes Pulsar's default if it cannot tell. */
export async function createsPartitions(context: Context, topic: string): Promise<boolean> {
  const type = await askAdmin(context, async (admin, options) => {
    const policy = await admin.namespaces.getAutoTopicCreation(TopicName.parse(topic).namespace.toString(), options);
    if (policy !== undefined) return policy.topicType;
    const path = "/admin/v2/brokers/configuration/runtime";
    return (await admin.request<Record<string, string>>("GET", path, options))["allowAutoTopicCreationType"];
  }).catch((error: unknown) => {
    if (error instanceof TwoClustersError) throw error;
    return undefined;
  });
  return type?.toLowerCase() === "partitioned";
}

export async function askAdmin<T>(
  context: Context,
  request: (admin: PulsarAdmin, options: { readonly signal: AbortSignal }) => Promise<T>,
): Promise<T> {
  const confirmed = context.confirmUrl("adminUrl");
  if (context.settings.unconfirmed !== undefined) await confirmed;
  // Runs beside the comparison of the two URLs, which has its own timeouts, so a firewall costs one timeout in all.
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  const signal = anySignal(context.signal, timeout);
  const answer = untilAborted(signal, async () => await request(context.admin, { signal })).catch((error: unknown) => {
    throw timeout.aborted ? new CommandError(`the admin API timed out after ${TIMEOUT_MS} ms`) : error;
  });
  // The other cluster's refusal must not hide that there are two.
  await Promise.allSettled([answer, confirmed]);
  await confirmed;
  return await answer;
}
