import type { PulsarAdmin } from "@pulsewire/admin";
import { defaultSettings, type Settings, type Standalone, startStandalone } from "@pulsewire/apache-pulsar";
import { until } from "./until.ts";

export interface BrokerOptions {
  /** Partitions of each automatically created topic. Pulsar's default is 0. */
  readonly partitions: number;
  readonly jvmArgs?: readonly string[];
}

export function startBroker({ partitions, jvmArgs }: BrokerOptions): Promise<Standalone> {
  return startStandalone({ jvmArgs, config: brokerSettings(partitions) });
}

/** Returns Pulsar's defaults, with this number of partitions for automatically created topics. */
function brokerSettings(partitions: number): Settings {
  const policy = partitions > 0 && { allowAutoTopicCreationType: "partitioned", defaultNumPartitions: partitions };
  return { ...defaultSettings, ...policy };
}

/** Resolves once every event is acknowledged, so that no redelivery can still change the database. */
export async function waitUntilHandled(admin: PulsarAdmin, { partitions }: BrokerOptions): Promise<void> {
  // The handler of `orders` publishes to `invoices`, so that comes later.
  for (const topic of ["jobs", "orders", "invoices"]) {
    const isEmpty = async (): Promise<boolean> => {
      const stats = await (partitions > 0 ? admin.topics.getPartitionedStats(topic) : admin.topics.getStats(topic));
      return Object.values(stats.subscriptions).every(({ msgBacklog }) => msgBacklog === 0);
    };
    await until(`an empty backlog on ${topic}`, isEmpty, 500);
  }
}
