// Lets the command line preview a change by the rules that the admin client applies to it.
import type { CallOptions } from "@pulsewire/client";
import type { PulsarAdmin } from "../admin.ts";
import { ClassicCall, type PartitionReport } from "../classic-call.ts";
import { policyClientOf } from "../policies/methods.ts";
import { strandedSubscriptions } from "../scalable/migration.ts";
import { TopicCall } from "../scalable/topic-call.ts";

/** Reads a partitioned topic's statistics with exact backlogs, and tells missing partitions from unreadable ones. */
export function readPartitions(admin: PulsarAdmin, topic: string, options: CallOptions): Promise<PartitionReport> {
  const { service } = policyClientOf(admin.namespaces);
  return new ClassicCall(service, topic, options).partitionStats({ query: { getPreciseBacklog: true } });
}

/** Returns the names of the subscriptions that a migration would leave behind. */
export async function findStranded(admin: PulsarAdmin, topic: string, options: CallOptions): Promise<string[]> {
  const { service } = policyClientOf(admin.namespaces);
  return (await strandedSubscriptions(new TopicCall(service, topic, options))).map(({ name }) => name);
}
