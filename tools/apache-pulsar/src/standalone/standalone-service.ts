import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { probeBroker } from "../broker-config/broker-probe.ts";
import {
  accessSettings,
  adminRole,
  type BrokerPorts,
  type BrokerSecurity,
  featureSettings,
} from "../broker-config/broker-settings.ts";
import { jvmArguments } from "../broker-config/jvm-arguments.ts";
import { loggingXml } from "../broker-config/logging-xml.ts";
import { type Settings, toPropertiesText } from "../broker-config/properties-text.ts";
import type { Distribution } from "../prepare.ts";
import { JavaService } from "../process/java-service.ts";
import { hasBookieRegistrationLoop } from "../process/log-file.ts";
import { createToken } from "../token.ts";

export interface StandaloneServiceOptions {
  readonly distribution: Distribution;
  /** Holds configuration, data and logs. */
  readonly folder: string;
  readonly ports: BrokerPorts & { readonly bookie: number };
  readonly security: BrokerSecurity;
  /** Overrides all other settings. */
  readonly settings: Settings;
  readonly heapMb: number;
  readonly directMemoryMb: number;
  readonly jvmArgs: readonly string[];
}

/** Writes a standalone broker's configuration and creates its service without starting it. */
export async function createStandaloneService(options: StandaloneServiceOptions): Promise<JavaService> {
  const { distribution, folder, ports, security } = options;
  const configFile = join(folder, "standalone.conf");
  const loggingFile = join(folder, "log4j2.xml");
  const settings: Settings = {
    clusterName: "standalone",
    ...featureSettings,
    loadBalancerEnabled: false,
    // Since 5.0, the bookie refuses 127.0.0.1 without this.
    allowLoopback: true,
    // Keep the bookie writable on a nearly full disk.
    diskUsageThreshold: 0.99,
    diskUsageWarnThreshold: 0.99,
    ...accessSettings(ports, security),
    ...options.settings,
  };
  await mkdir(folder, { recursive: true });
  await writeFile(configFile, toPropertiesText(settings), { mode: 0o600 });
  await writeFile(loggingFile, loggingXml);
  const probe = {
    adminUrl: `http://127.0.0.1:${ports.http}`,
    token: security.tokenSecret === undefined ? undefined : createToken(security.tokenSecret, adminRole),
    autoTopicCreation: String(settings["allowAutoTopicCreation"]) === "true",
    brokers: (): number => 1,
  };
  return new JavaService({
    name: "Apache Pulsar standalone",
    command: {
      java: distribution.java.file,
      jvmArgs: jvmArguments({
        heapMb: options.heapMb,
        directMemoryMb: options.directMemoryMb,
        loggingFile,
        classArchive: distribution.classArchive,
        extraArgs: options.jvmArgs,
      }),
      classPath: distribution.classPath,
      mainClass: "org.apache.pulsar.PulsarStandaloneStarter",
      args: [
        "--config",
        configFile,
        "--no-functions-worker",
        "--no-stream-storage",
        "--metadata-dir",
        join(folder, "data", "metadata"),
        "--bookkeeper-dir",
        join(folder, "data", "bookkeeper"),
        // The bookie's port is stored in its data, so it can never change.
        "--bookkeeper-port",
        String(ports.bookie),
      ],
      folder,
      logFile: join(folder, "pulsar.log"),
    },
    readinessProbe: async (signal) => await probeBroker(probe, signal),
    findFault: (log) => (hasBookieRegistrationLoop(log) ? "the bookie keeps losing its registration" : undefined),
    graceMs: 30_000,
    startTimeoutMs: 120_000,
  });
}
