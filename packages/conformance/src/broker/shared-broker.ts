import { PulsarAdmin } from "@pulsewire/admin";
import type { BrokerName, BrokerUnderTest } from "./broker-adapter.ts";

/** State of the shared broker, passed from the global setup to the test files. */
export type SharedBrokerState =
  | ({ readonly kind: "started" | "external" } & Omit<BrokerUnderTest, "admin">)
  | { readonly kind: "missing"; readonly name: BrokerName; readonly version: string; readonly reason: string };

declare module "vitest" {
  interface ProvidedContext {
    readonly brokers: readonly SharedBrokerState[];
    readonly brokerPoolPort: number;
  }
}

/** Stands in for a broker whose tests are skipped. */
export function missingBroker(name: BrokerName, version: string): BrokerUnderTest {
  return {
    name,
    version,
    serviceUrl: "",
    adminUrl: "",
    admin: new PulsarAdmin({ serviceUrl: "http://missing.invalid" }),
  };
}
