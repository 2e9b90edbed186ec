import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { quickStart, reservePort, startStandalone } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import { retention } from "../../src/retention.ts";

/** A broker that keeps its data and addresses across restarts. */
export interface RestartableBroker {
  readonly serviceUrl: string;
  readonly adminUrl: string;
  stop(): Promise<void>;
  start(): Promise<void>;
  /** Stops the broker and deletes its data. */
  close(): Promise<void>;
}

export async function startEmbeddedBroker(): Promise<RestartableBroker> {
  const dataDir = await mkdtemp(join(tmpdir(), "pulsewire-apps-"));
  const retentionPolicies = { retentionTimeInMinutes: retention.minutes, retentionSizeInMB: retention.megabytes };
  const ports = { port: await reservePort(), webServicePort: await reservePort() };
  const options = { ...ports, dataDir, config: { defaultPolicies: { retentionPolicies } } };
  let broker = await EmbeddedBroker.start(options);
  const { serviceUrl, webServiceUrl: adminUrl } = broker;
  return {
    serviceUrl,
    adminUrl,
    stop: () => broker.close(),
    start: async () => {
      broker = await EmbeddedBroker.start(options);
    },
    close: async () => {
      await broker.close();
      await rm(dataDir, { recursive: true });
    },
  };
}

export async function startApachePulsar(): Promise<RestartableBroker> {
  const config = { defaultRetentionTimeInMinutes: retention.minutes, defaultRetentionSizeInMB: retention.megabytes };
  return await startStandalone({ ...quickStart, config });
}
