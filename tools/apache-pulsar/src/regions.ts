import { type Standalone, startStandalone } from "./standalone/standalone.ts";
import type { StartOptions } from "./standalone/standalone-options.ts";

/** Two standalone clusters, named `east` and `west`, that can replicate to each other. */
export interface Regions extends AsyncDisposable {
  readonly east: Standalone;
  readonly west: Standalone;
  /** Creates a replicated namespace of the tenant `public`, such as `public/shop`, in both clusters. */
  createNamespace(namespace: string): Promise<void>;
  close(): Promise<void>;
}

const names = ["east", "west"];

/** Starts both clusters, and registers each with the other. They share no configuration store. */
export async function startRegions(
  options: Pick<StartOptions, "config" | "jvmArgs" | "version"> = {},
): Promise<Regions> {
  const started: Standalone[] = [];
  const start = async (clusterName: string): Promise<Standalone> => {
    const cluster = await startStandalone({ ...options, config: { ...options.config, clusterName } });
    started.push(cluster);
    return cluster;
  };
  const close = async (): Promise<void> => {
    for (const cluster of started) await cluster.close();
  };
  const createNamespace = async (namespace: string): Promise<void> => {
    const body = { replication_clusters: names };
    for (const { admin } of started) await admin.request("PUT", `/admin/v2/namespaces/${namespace}`, { body });
  };
  try {
    const [east, west] = [await start("east"), await start("west")];
    await register(east, "west", west);
    await register(west, "east", east);
    return { east, west, createNamespace, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}

async function register({ admin }: Standalone, name: string, other: Standalone): Promise<void> {
  const body = { serviceUrl: other.adminUrl, brokerServiceUrl: other.serviceUrl };
  await admin.request("PUT", `/admin/v2/clusters/${name}`, { body });
  await admin.tenants.updateTenant("public", { adminRoles: [], allowedClusters: names });
}
