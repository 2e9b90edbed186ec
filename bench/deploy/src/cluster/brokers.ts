import { setTimeout as sleep } from "node:timers/promises";
import type { PulsarAdmin } from "@pulsewire/admin";
import { type BrokerHandle, type Cluster, defaultSettings, quickStart, startCluster } from "@pulsewire/apache-pulsar";
import { until } from "../fleet/until.ts";
import { PARTITIONS } from "../services/contract.ts";

const NAMESPACE = "public/default";
const ORDERS = Array.from({ length: PARTITIONS }, (_, index) => `orders-partition-${index}`);

/** Returns a key's partition under the default `JavaStringHash`. A failed call has no receipt that would name it. */
export function partitionOf(key: string): number {
  const hash = key.split("").reduce((sum, character) => Math.imul(sum, 31) + character.charCodeAt(0), 0);
  return (hash & 0x7fff_ffff) % PARTITIONS;
}

/** Owns a cluster of two locked-down brokers, and moves the partitions of `orders` between them. */
export class Brokers {
  readonly cluster: Cluster;
  readonly first: BrokerHandle;
  readonly second: BrokerHandle;

  static async start(): Promise<Brokers> {
    const config = {
      ...defaultSettings,
      allowAutoTopicCreation: false,
      allowAutoSubscriptionCreation: false,
      isAllowAutoUpdateSchemaEnabled: false,
      transactionCoordinatorEnabled: true,
      // A killed broker keeps its partitions for longer than Express waits for a receipt.
      metadataStoreSessionTimeoutMillis: 20_000,
      // Pulsar's default. On a busy machine, the launcher's shorter one could end a broker before its topics have moved.
      brokerShutdownTimeoutMs: 60_000,
    };
    return new Brokers(await startCluster({ ...quickStart, brokers: 2, authorization: true, config }));
  }

  private constructor(cluster: Cluster) {
    this.cluster = cluster;
    [this.first, this.second] = cluster.brokers as [BrokerHandle, BrokerHandle];
  }

  get running(): BrokerHandle {
    return this.first.state === "running" ? this.first : this.second;
  }

  get admin(): PulsarAdmin {
    return this.running.admin;
  }

  /** Returns the broker of each partition. */
  owners(): Promise<(BrokerHandle | undefined)[]> {
    return Promise.all(ORDERS.map((partition) => this.#ownerOf(partition)));
  }

  async waitForRunningOwners(): Promise<void> {
    const areRunning = async (): Promise<boolean> => (await this.owners()).every((owner) => owner?.state === "running");
    await until("a running broker for every partition", areRunning, 500);
  }

  /** Starts a stopped broker, and gives each broker half of the partitions. */
  async spread(): Promise<void> {
    await this.cluster.start();
    for (const [index, partition] of ORDERS.entries()) {
      const target = index % 2 === 0 ? this.first : this.second;
      const query = { destinationBroker: new URL(target.adminUrl).host };
      // The old owner sometimes takes a bundle back.
      const hasMoved = async (): Promise<boolean> => {
        const owner = await this.#ownerOf(partition);
        if (owner === undefined || owner === target) return owner === target;
        await this.admin.request("PUT", `${await this.#bundlePathOf(partition)}/unload`, { query });
        return false;
      };
      await until(`${partition} to move to ${target.name}`, hasMoved, 200);
    }
  }

  async unloadNamespace(): Promise<void> {
    await this.admin.namespaces.unload(NAMESPACE);
  }

  /** Splits the bundle of each partition and unloads its halves, as Pulsar's load manager does with a busy bundle. */
  async splitBundles(): Promise<void> {
    const paths = new Set(await Promise.all(ORDERS.map((partition) => this.#bundlePathOf(partition))));
    await Promise.all(
      [...paths].map((path) => this.admin.request("PUT", `${path}/split`, { query: { unload: true } })),
    );
  }

  /** Suspends the only bookie. Its connections stay open, but the brokers can store nothing. */
  async freezeBookie(durationMs: number): Promise<void> {
    const { pid } = this.cluster.bookie;
    if (pid === undefined) throw new Error("the bookie is not running");
    process.kill(pid, "SIGSTOP");
    await sleep(durationMs);
    process.kill(pid, "SIGCONT");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Nothing needs the data, and a graceful stop takes much longer.
    await this.cluster.kill();
    await this.cluster.close();
  }

  /** Resolves with undefined if the lookup fails, as it can during a move. */
  async #ownerOf(partition: string): Promise<BrokerHandle | undefined> {
    const url = await this.admin.lookups
      .lookupTopic(partition, { signal: AbortSignal.timeout(5000) })
      .catch(() => undefined);
    return this.cluster.brokers.find(({ serviceUrl }) => serviceUrl === url);
  }

  async #bundlePathOf(partition: string): Promise<string> {
    const path = `/lookup/v2/topic/persistent/${NAMESPACE}/${partition}/bundle`;
    return `/admin/v2/namespaces/${NAMESPACE}/${await this.admin.request<string>("GET", path)}`;
  }
}
