import { acquireShared, checkRequirements, quickStart } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import type { BrokerName } from "../broker/broker-adapter.ts";
import type { SharedBrokerState } from "../broker/shared-broker.ts";
import { isStrict, report } from "./strict-mode.ts";

/** A broker for all test files, and how it ends. */
export interface ProvidedBroker {
  readonly state: SharedBrokerState;
  close(): Promise<void>;
}

/** Starts the broker of that name, or takes the one of the environment. */
export async function provideBroker(name: BrokerName): Promise<ProvidedBroker> {
  switch (name) {
    case "embedded":
      return await provideEmbedded();
    case "apache-pulsar":
      return await provideApachePulsar();
  }
}

async function provideEmbedded(): Promise<ProvidedBroker> {
  const broker = await EmbeddedBroker.start();
  const { serviceUrl, webServiceUrl: adminUrl } = broker;
  return { state: { kind: "started", name: "embedded", serviceUrl, adminUrl }, close: () => broker.close() };
}

async function provideApachePulsar(): Promise<ProvidedBroker> {
  const name = "apache-pulsar";
  const isExternal = Boolean(process.env["PULSAR_SERVICE_URL"]) && Boolean(process.env["PULSAR_ADMIN_URL"]);
  if (!isExternal) {
    const { ok, problems } = await checkRequirements();
    if (!ok) {
      const reason = problems.join("; ");
      if (isStrict()) throw new Error(`Apache Pulsar cannot be started: ${reason}`);
      report(`behaviours of Apache Pulsar are skipped, since it cannot be started: ${reason}`);
      report("set PULSAR_SERVICE_URL and PULSAR_ADMIN_URL to use a broker that runs elsewhere");
      return { state: { kind: "missing", name, reason }, close: async () => undefined };
    }
  }
  report(isExternal ? `using the broker at ${process.env["PULSAR_SERVICE_URL"]}` : "starting Apache Pulsar");
  const pulsar = await acquireShared(quickStart);
  const { serviceUrl, adminUrl } = pulsar;
  const kind = pulsar.isExternal ? "external" : "started";
  return { state: { kind, name, serviceUrl, adminUrl }, close: () => pulsar.close() };
}
