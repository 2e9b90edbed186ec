import { createInterface } from "node:readline";
import { AutoClusterFailover, type ClientOptions, type PulsarClient } from "@pulsewire/client";
import { settings } from "../settings.ts";

export const clientOptions: ClientOptions = {
  geoReplication: "standby",
  serviceUrlProvider: new AutoClusterFailover({
    primary: { serviceUrl: settings.serviceUrl },
    secondary: [{ serviceUrl: settings.standbyUrl ?? "" }],
    checkIntervalMs: 1000,
    failoverDelayMs: 5000,
    switchBackDelayMs: 15_000,
  }),
};

/** Makes a planned switch to each service URL that arrives on standard input. */
export function switchOnInput(client: PulsarClient): void {
  createInterface({ input: process.stdin }).on("line", (serviceUrl) => client.updateServiceUrl(serviceUrl));
}
