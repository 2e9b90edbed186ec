import type { Standalone } from "@pulsewire/apache-pulsar";
import { until } from "../fleet/until.ts";

const ONE_AN_HOUR = { dispatchThrottlingRateInMsg: 1, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 3600 };

/** Stalls a cluster's replication or delivery of the topics. Returns a function that ends the stall. */
export async function stall(
  { admin }: Standalone,
  topics: readonly string[],
  readers: readonly ("replicator" | "subscription")[],
): Promise<() => Promise<void>> {
  const paths = topics.flatMap((topic) => readers.map((kind) => `/admin/v2/persistent/${topic}/${kind}DispatchRate`));
  for (const path of paths) await admin.request("POST", path, { body: ONE_AN_HOUR });
  return async () => {
    for (const path of paths) await admin.request("DELETE", path);
    for (const path of paths) await until("the limit's removal", async () => !(await admin.request("GET", path)));
    // On Apache Pulsar 4.0.7, a replicator that has reached its limit does not read again until its topic is unloaded.
    for (const topic of topics) await admin.topics.unload(topic);
  };
}

/** Suspends a cluster until disposal. Its connections stay open and silent, as when a region loses its network. */
export function freeze({ pid }: Standalone): Disposable {
  process.kill(Number(pid), "SIGSTOP");
  return { [Symbol.dispose]: () => void process.kill(Number(pid), "SIGCONT") };
}
