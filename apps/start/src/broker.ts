import { join } from "node:path";
import { BrokerError, type BrokerOptions, EmbeddedBroker } from "@pulsewire/broker";
import { startApachePulsar } from "./apache-pulsar.ts";
import type { Log } from "./log.ts";
import type { Options } from "./options.ts";
import { retention } from "./retention.ts";

/** The broker's addresses. Disposing stops the broker if this run started it. */
export interface BrokerAccess extends AsyncDisposable {
  readonly serviceUrl: string;
  /** URL of the admin REST API, if known. */
  readonly adminUrl: string | undefined;
}

/**
 * Uses the broker at `PULSAR_SERVICE_URL` if set. Otherwise starts the embedded broker, or Apache Pulsar with
 * `--pulsar`.
 *
 * @throws UserError, or the broker's startup error
 */
export async function openBroker({ pulsar, dataDir }: Options, signal: AbortSignal, log: Log): Promise<BrokerAccess> {
  const { PULSAR_SERVICE_URL: serviceUrl, PULSAR_ADMIN_URL: adminUrl } = process.env;
  if (serviceUrl) {
    log("broker", `using ${serviceUrl}`);
    return { serviceUrl, adminUrl, [Symbol.asyncDispose]: async () => undefined };
  }
  if (pulsar) return startApachePulsar(join(dataDir, "apache-pulsar"), signal, (line) => log("broker", line));
  const retentionPolicies = { retentionTimeInMinutes: retention.minutes, retentionSizeInMB: retention.megabytes };
  const broker = await startEmbedded({
    dataDir: join(dataDir, "embedded"),
    config: { defaultPolicies: { retentionPolicies } },
  });
  log(
    "broker",
    `embedded at ${broker.serviceUrl}; WebSocket and admin APIs on port ${new URL(broker.webServiceUrl).port}`,
  );
  return {
    serviceUrl: broker.serviceUrl,
    adminUrl: broker.webServiceUrl,
    [Symbol.asyncDispose]: () => broker.close(),
  };
}

/** Prefers Pulsar's default ports, where other programs expect it. Falls back to free ports. */
async function startEmbedded(options: BrokerOptions): Promise<EmbeddedBroker> {
  try {
    return await EmbeddedBroker.start({ ...options, port: 6650, webServicePort: 8080 });
  } catch (error) {
    if (BrokerError.is(error) && error.code === "ADDRESS_IN_USE") return EmbeddedBroker.start(options);
    throw error;
  }
}
