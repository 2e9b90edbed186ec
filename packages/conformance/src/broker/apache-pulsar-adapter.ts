import { createAdmin, quickStart, startCluster, startStandalone } from "@pulsewire/apache-pulsar";
import { inject } from "vitest";
import { borrowBroker } from "../run/broker-pool.ts";
import type { BrokerAdapter, BrokerUnderTest, Capability } from "./broker-adapter.ts";
import { missingBroker, type SharedBrokerState } from "./shared-broker.ts";

const name = "apache-pulsar";

/** Creates the adapter for Apache Pulsar. The global setup provides the shared instance. */
export function createApachePulsarAdapter(state: SharedBrokerState): BrokerAdapter {
  return {
    name,
    shared: sharedBroker(state),
    missing: (capability) => missing(state, capability),
    borrow: (profile) => borrowBroker(inject("brokerPoolPort"), profile),
    startOwn: async (options) => await startStandalone({ ...quickStart, ...options }),
    startCluster: async (options) => await startCluster({ ...quickStart, ...options }),
  };
}

function sharedBroker(state: SharedBrokerState): BrokerUnderTest {
  if (state.kind === "missing") return missingBroker(name, state.version);
  const { version, serviceUrl, directUrl, adminUrl, logFile } = state;
  return {
    name,
    version,
    serviceUrl,
    directUrl,
    adminUrl,
    logFile,
    admin: createAdmin(adminUrl, process.env["PULSAR_TOKEN"]),
  };
}

function missing(state: SharedBrokerState, capability: Capability): string | undefined {
  switch (state.kind) {
    case "started":
      return undefined;
    case "missing":
      return state.reason;
    case "external":
      return capability === "cluster"
        ? "the suite cannot start a cluster when PULSAR_SERVICE_URL is set"
        : "the suite cannot restart, kill or configure the broker at PULSAR_SERVICE_URL";
  }
}
