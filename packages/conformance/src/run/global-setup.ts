import { quickStart, startStandalone } from "@pulsewire/apache-pulsar";
import type { TestProject } from "vitest/node";
import { preparePeers } from "../interop/prepare-peers.ts";
import { prepareScenarios } from "../interop/prepare-scenarios.ts";
import { startBrokerPool } from "./broker-pool.ts";
import { chosenBrokers } from "./chosen-brokers.ts";
import { chosenPeers } from "./environment.ts";
import { type ProvidedBroker, provideBroker } from "./provide-broker.ts";

/** Starts the shared brokers, unless the environment names an external one, and builds the peer clients. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const provided: ProvidedBroker[] = [];
  const pool = await startBrokerPool((options) => startStandalone({ ...quickStart, ...options }));
  project.provide("brokerPoolPort", pool.port);
  const close = async (): Promise<void> => {
    await Promise.all([pool, ...provided].map((each) => each.close()));
  };
  try {
    for (const name of chosenBrokers(project.config.env)) provided.push(await provideBroker(name));
    project.provide(
      "brokers",
      provided.map(({ state }) => state),
    );
    project.provide("peers", await preparePeers());
    project.provide("scenarios", chosenPeers() === "all" ? await prepareScenarios() : []);
  } catch (error) {
    await close();
    throw error;
  }
  return close;
}
