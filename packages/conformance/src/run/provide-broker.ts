import {
  acquireShared,
  checkRequirements,
  chooseVersion,
  createAdmin,
  isStrict,
  quickStart,
  startProxy,
} from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import type { BrokerName } from "../broker/broker-adapter.ts";
import { toEmbeddedConfig } from "../broker/embedded-settings.ts";
import type { SharedBrokerState } from "../broker/shared-broker.ts";
import { report, usesProxy } from "./environment.ts";
import { sharedSettings } from "./profiles.ts";

/** A broker that all test files share. */
export interface ProvidedBroker {
  readonly state: SharedBrokerState;
  close(): Promise<void>;
}

/** Starts the named broker, unless the environment names an external one. */
export async function provideBroker(name: BrokerName): Promise<ProvidedBroker> {
  const broker = await (name === "embedded" ? provideEmbedded() : provideApachePulsar());
  const { state } = broker;
  if (!usesProxy() || state.kind === "missing") return broker;
  const proxy = await startProxy(state, quickStart).catch(async (error: unknown) => {
    await broker.close();
    throw error;
  });
  return {
    state: { ...state, serviceUrl: proxy.serviceUrl, directUrl: state.serviceUrl },
    close: () => proxy.close().then(() => broker.close()),
  };
}

async function provideEmbedded(): Promise<ProvidedBroker> {
  const broker = await EmbeddedBroker.start({ config: toEmbeddedConfig(sharedSettings() ?? {}) });
  const { serviceUrl, webServiceUrl: adminUrl } = broker;
  const version = await createAdmin(adminUrl, undefined).brokers.getVersion();
  return {
    state: { kind: "started", name: "embedded", version, serviceUrl, adminUrl },
    close: () => broker.close(),
  };
}

async function provideApachePulsar(): Promise<ProvidedBroker> {
  const name = "apache-pulsar";
  const isExternal = Boolean(process.env["PULSAR_SERVICE_URL"]) && Boolean(process.env["PULSAR_ADMIN_URL"]);
  if (!isExternal) {
    const { ok, problems } = await checkRequirements();
    if (!ok) {
      const reason = problems.join("; ");
      if (isStrict()) throw new Error(`cannot start Apache Pulsar: ${reason}`);
      report(`skipping the Apache Pulsar tests because it cannot be started: ${reason}`);
      report("set PULSAR_SERVICE_URL and PULSAR_ADMIN_URL to use an external broker");
      return { state: { kind: "missing", name, version: chooseVersion(), reason }, close: async () => undefined };
    }
  }
  report(
    isExternal
      ? `using the broker at ${process.env["PULSAR_SERVICE_URL"]}`
      : `starting Apache Pulsar ${chooseVersion()}`,
  );
  const pulsar = await acquireShared({ ...quickStart, config: sharedSettings() });
  const { serviceUrl, adminUrl, logFile } = pulsar;
  const kind = pulsar.isExternal ? "external" : "started";
  const version = await pulsar.admin.brokers.getVersion();
  return { state: { kind, name, version, serviceUrl, adminUrl, logFile }, close: () => pulsar.close() };
}
