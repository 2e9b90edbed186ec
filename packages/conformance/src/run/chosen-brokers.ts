import type { BrokerName } from "../broker/broker-adapter.ts";

const all: readonly BrokerName[] = ["embedded", "apache-pulsar"];

/** Parses the comma-separated `PULSEWIRE_BROKERS`. Defaults to all brokers. */
export function chosenBrokers(env: NodeJS.ProcessEnv = process.env): readonly BrokerName[] {
  const value = env["PULSEWIRE_BROKERS"];
  if (value === undefined || value.trim() === "") return all;
  return value.split(",").map((text) => {
    const name = all.find((known) => known === text.trim());
    if (name === undefined) throw new Error(`PULSEWIRE_BROKERS must list only ${all.join(" and ")}, got "${value}"`);
    return name;
  });
}
