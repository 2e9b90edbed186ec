import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedCluster } from "@pulsewire/broker";
import { profiles } from "../run/profiles.ts";
import type { BrokerAdapter, BrokerUnderTest, ClusterBroker, OwnCluster } from "./broker-adapter.ts";
import { EmbeddedInstance } from "./embedded-instance.ts";
import { toEmbeddedConfig } from "./embedded-settings.ts";
import { missingBroker, type SharedBrokerState } from "./shared-broker.ts";

const name = "embedded";

/** The shared embedded broker runs in the global setup's process. Dedicated brokers run in child processes. */
export function createEmbeddedAdapter(state: SharedBrokerState): BrokerAdapter {
  return {
    name,
    shared: sharedBroker(state),
    missing: () => (state.kind === "missing" ? state.reason : undefined),
    // It starts so quickly that sharing would only make tests wait for their turn.
    borrow: (profile) => EmbeddedInstance.start(profiles[profile]),
    startOwn: async (options = {}) => await EmbeddedInstance.start(options),
    startCluster: async ({ brokers = 2, config = {} } = {}) =>
      handleOf(await EmbeddedCluster.start({ brokers, config: toEmbeddedConfig(config) })),
  };
}

function sharedBroker(state: SharedBrokerState): BrokerUnderTest {
  if (state.kind === "missing") return missingBroker(name, state.version);
  const { version, serviceUrl, directUrl, adminUrl } = state;
  return { name, version, serviceUrl, directUrl, adminUrl, admin: new PulsarAdmin({ serviceUrl: adminUrl }) };
}

function handleOf(cluster: EmbeddedCluster): OwnCluster {
  const brokers = cluster.brokers.map(({ brokerId, serviceUrl, webServiceUrl }): ClusterBroker => {
    return {
      serviceUrl,
      adminUrl: webServiceUrl,
      admin: new PulsarAdmin({ serviceUrl: webServiceUrl }),
      get state() {
        return cluster.brokers.some((running) => running.brokerId === brokerId) ? "running" : "stopped";
      },
      start: async () => await cluster.startBroker(brokerId),
      stop: async () => await cluster.stopBroker(brokerId),
      kill: async () => await cluster.stopBroker(brokerId, { kill: true }),
    };
  });
  return { brokers, serviceUrl: cluster.serviceUrl, close: async () => await cluster.close() };
}
