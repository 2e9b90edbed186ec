import type { TestProject } from "vitest/node";
import { preparePeers } from "../interop/prepare-peers.ts";
import { prepareScenarios } from "../interop/prepare-scenarios.ts";
import { chosenBrokers } from "./chosen-brokers.ts";
import { hasPeers } from "./environment.ts";
import { type ProvidedBroker, provideBroker } from "./provide-broker.ts";

/** Starts the shared brokers, unless the environment names an external one, and builds the peer clients. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const provided: ProvidedBroker[] = [];
  const close = async (): Promise<void> => {
    await Promise.all(provided.map((broker) => broker.close()));
  };
  try {
    for (const name of chosenBrokers()) provided.push(await provideBroker(name));
    project.provide(
      "brokers",
      provided.map(({ state }) => state),
    );
    project.provide("peers", hasPeers() ? await preparePeers() : []);
    project.provide("scenarios", hasPeers() ? await prepareScenarios() : []);
  } catch (error) {
    await close();
    throw error;
  }
  return close;
}
