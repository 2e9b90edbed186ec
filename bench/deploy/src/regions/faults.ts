import type { Standalone } from "@pulsewire/apache-pulsar";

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
  };
}

/** Suspends a cluster until disposal. Its connections stay open and silent, as when a region loses its network. */
export function freeze({ pid }: Standalone): Disposable {
  process.kill(Number(pid), "SIGSTOP");
  return { [Symbol.dispose]: () => void process.kill(Number(pid), "SIGCONT") };
}
