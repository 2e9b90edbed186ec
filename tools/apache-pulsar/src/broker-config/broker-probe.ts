import { AdminClient } from "../admin/admin-client.ts";
import { AdminRequestError } from "../errors.ts";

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
  const admin = new AdminClient(probe.adminUrl, { token: probe.token, timeoutMs: 5_000 });
  const topic = "/lookup/v2/topic/persistent/public/default/is-usable";
  let step = "";
  try {
    step = "the broker to report ready";
    await admin.request("GET", "/admin/v2/brokers/ready", undefined, signal);
    step = "the namespace public/default";
    await admin.request("GET", "/admin/v2/namespaces/public/default", undefined, signal);
    const expected = probe.brokers();
    step = `${expected} brokers to register`;
    const brokers = await admin.request("GET", "/admin/v2/brokers/standalone", undefined, signal);
    if (!Array.isArray(brokers) || brokers.length < expected) return step;
    step = "a lookup in public/default";
    await admin.request("GET", topic, undefined, signal).catch((error: unknown) => {
      if (probe.autoTopicCreation || !(error instanceof AdminRequestError) || error.status !== 404) throw error;
    });
    step = "a bookie for a new topic";
    await createAndDelete(
      admin,
      `/admin/v2/persistent/public/default/is-usable-${new URL(probe.adminUrl).port}`,
      signal,
    );
    return undefined;
  } catch (error) {
    if (!(error instanceof AdminRequestError)) throw error;
    return `${step}: ${error.message}`;
  }
}

/** Checks that topics are writable. After a crash, the broker may not have discovered its bookie yet. */
async function createAndDelete(admin: AdminClient, topic: string, signal: AbortSignal): Promise<void> {
  try {
    await admin.request("PUT", topic, undefined, signal);
  } finally {
    // Clean up after a failed attempt too, so that the next one starts fresh.
    await admin.request("DELETE", `${topic}?force=true`, undefined, signal).catch(() => {});
  }
}
