import {
  checkRequirements,
  isLauncherError,
  type Standalone,
  type StandaloneOptions,
  startStandalone,
} from "@pulsewire/apache-pulsar";
import type { BrokerAccess } from "./broker.ts";
import { UserError } from "./options.ts";
import { retention } from "./retention.ts";

/**
 * Starts a standalone Apache Pulsar.
 *
 * @param dir its data directory
 * @throws UserError if a prerequisite is missing
 */
export async function startApachePulsar(
  dir: string,
  signal: AbortSignal,
  log: (line: string) => void,
): Promise<BrokerAccess> {
  const { ok, problems, isResolved } = await checkRequirements({ signal });
  if (!ok) {
    throw new UserError(
      `Cannot start Apache Pulsar:\n${problems.map((problem) => `  - ${problem}`).join("\n")}\n` +
        "Alternatively, set PULSAR_SERVICE_URL to a running broker, e.g. pulsar://localhost:6650, or omit --pulsar.",
    );
  }
  log(
    isResolved
      ? "starting Apache Pulsar (takes a few seconds)"
      : "starting Apache Pulsar; the first start downloads it (235 MB, a minute or more)",
  );
  const config = {
    defaultRetentionTimeInMinutes: retention.minutes,
    defaultRetentionSizeInMB: retention.megabytes,
    // Pulsar spends a quarter of this waiting for late requests. Topics are closed first, regardless of the timeout.
    brokerShutdownTimeoutMs: 2000,
  };
  const standalone = await startOnPreferredPorts({ dir, signal, config, onProgress: (line) => log(`  ${line}`) });
  log(`Apache Pulsar at ${standalone.serviceUrl}`);
  const { serviceUrl, adminUrl } = standalone;
  return { serviceUrl, adminUrl, [Symbol.asyncDispose]: () => standalone.close() };
}

/** Prefers Pulsar's default ports, where other programs expect it. Falls back to free ports. */
async function startOnPreferredPorts(options: StandaloneOptions): Promise<Standalone> {
  try {
    return await startStandalone({ ...options, port: 6650, httpPort: 8080 });
  } catch (error) {
    if (isLauncherError(error) && error.code === "INVALID_OPTION") {
      return await startStandalone({ ...options, port: 0, httpPort: 0 });
    }
    throw error;
  }
}
