import { type PulsarAdmin, PulsarAdminError } from "@pulsewire/admin";
import { PulsarError } from "@pulsewire/client";
import { createAdmin } from "../create-admin.ts";

export interface BrokerProbe {
  /** `http://host:port` of the broker. */
  readonly adminUrl: string;
  readonly token: string | undefined;
  /** If false, a ready broker returns 404 for the lookup of a nonexistent topic. */
  readonly autoTopicCreation: boolean;
  /** Expected number of active brokers, including this one. */
  readonly brokers: () => number;
}

/**
 * Describes the first unmet readiness condition, or returns undefined once clients can use `public/default`. A lookup
 * alone isn't enough: a restarted broker answers lookups long before it serves topics and transactions.
 */
export async function probeBroker(probe: BrokerProbe, signal: AbortSignal): Promise<string | undefined> {
  const admin = createAdmin(probe.adminUrl, probe.token, 5_000);
  let step = "";
  try {
    step = "the broker to report ready";
    await admin.request("GET", "/admin/v2/brokers/ready", { signal });
    step = "the namespace public/default";
    await admin.namespaces.getPolicies("public/default", { signal });
    const expected = probe.brokers();
    step = `${expected} brokers to register`;
    const brokers = await admin.request<string[]>("GET", "/admin/v2/brokers", { signal });
    if (brokers.length < expected) return step;
    step = "a lookup in public/default";
    await admin.lookups.lookupTopic("is-usable", { signal }).catch((error: unknown) => {
      if (probe.autoTopicCreation || !(error instanceof PulsarAdminError) || error.status !== 404) throw error;
    });
    step = "a bookie for a new topic";
    await createAndDelete(admin, `is-usable-${new URL(probe.adminUrl).port}`, signal);
    return undefined;
  } catch (error) {
    if (!(error instanceof PulsarAdminError || error instanceof PulsarError || signal.aborted)) throw error;
    return `${step}: ${(error as Error).message}`;
  } finally {
    await admin.close();
  }
}

/** Checks that topics are writable. After a crash, the broker may not have discovered its bookie yet. */
async function createAndDelete(admin: PulsarAdmin, topic: string, signal: AbortSignal): Promise<void> {
  try {
    await admin.topics.createNonPartitionedTopic(topic, { signal });
  } finally {
    // Clean up after a failed attempt too, so that the next one starts fresh.
    await admin.topics.delete(topic, { force: true, signal }).catch(() => {});
  }
}
