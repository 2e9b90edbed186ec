import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { tokenSettings } from "./broker-config/broker-settings.ts";
import { jvmArguments } from "./broker-config/jvm-arguments.ts";
import { loggingXml } from "./broker-config/logging-xml.ts";
import { type Settings, toPropertiesText } from "./broker-config/properties-text.ts";
import { InstanceFolder } from "./instance/instance-folder.ts";
import { withStartAttempts } from "./instance/start-attempts.ts";
import { type PrepareOptions, prepareProxy } from "./prepare.ts";
import { choosePorts } from "./process/free-ports.ts";
import { JavaService } from "./process/java-service.ts";

/** The broker that a proxy sends its lookups to. */
export interface ProxyTarget {
  /** `pulsar://host:port`. The proxy accepts only one host. */
  readonly serviceUrl: string;
  readonly adminUrl: string;
  /** In Base64. With it, the proxy requires tokens, forwards them, and connects with the role `proxy`. */
  readonly tokenSecret?: string | undefined;
}

export interface ProxyOptions extends PrepareOptions {
  /** Settings, named as in `proxy.conf`. They override all others. */
  readonly config?: Settings | undefined;
  readonly jvmArgs?: readonly string[] | undefined;
}

/** Apache Pulsar's proxy, running in its own JVM. */
export interface RunningProxy extends AsyncDisposable {
  /** `pulsar://127.0.0.1:port`. */
  readonly serviceUrl: string;
  /** `http://127.0.0.1:port`, which forwards to the admin REST API. */
  readonly adminUrl: string;
  readonly logFile: string;
  /** Kills the proxy and removes its temporary directory. */
  close(): Promise<void>;
}

/** Starts Apache Pulsar's proxy on free ports. The broker need not be up. Throws like `startStandalone`. */
export async function startProxy(target: ProxyTarget, options: ProxyOptions = {}): Promise<RunningProxy> {
  const { java, classPath, classArchive } = await prepareProxy({ ...options, timeoutMs: undefined });
  const folder = await InstanceFolder.open(undefined, false);
  const configFile = join(folder.path, "proxy.conf");
  const loggingFile = join(folder.path, "log4j2.xml");
  const extraArgs = options.jvmArgs ?? [];
  return await withStartAttempts(folder, false, async () => {
    const ports = await choosePorts({ servicePort: 0, webServicePort: 0 });
    const settings = { ...proxySettings(target), ...ports, ...options.config };
    await writeFile(configFile, toPropertiesText(settings), { mode: 0o600 });
    await writeFile(loggingFile, loggingXml);
    const adminUrl = `http://127.0.0.1:${ports.webServicePort}`;
    const service = new JavaService({
      name: "Apache Pulsar's proxy",
      command: {
        java: java.file,
        jvmArgs: jvmArguments({ heapMb: 256, directMemoryMb: 512, loggingFile, classArchive, extraArgs }),
        classPath,
        mainClass: "org.apache.pulsar.proxy.server.ProxyServiceStarter",
        args: ["--config", configFile],
        folder: folder.path,
        logFile: join(folder.path, "proxy.log"),
      },
      readinessProbe: (signal) => probeProxy(adminUrl, signal),
      graceMs: 0,
      startTimeoutMs: 120_000,
    });
    await service.start(options);
    const close = async (): Promise<void> => {
      await service.kill();
      await folder.close();
    };
    const serviceUrl = `pulsar://127.0.0.1:${ports.servicePort}`;
    return { serviceUrl, adminUrl, logFile: service.logFile, close, [Symbol.asyncDispose]: close };
  });
}

function proxySettings({ serviceUrl, adminUrl, tokenSecret }: ProxyTarget): Settings {
  return {
    clusterName: "standalone",
    bindAddress: "127.0.0.1",
    advertisedAddress: "127.0.0.1",
    brokerServiceURL: serviceUrl,
    brokerWebServiceURL: adminUrl,
    // By default, clients may reach any host, but only the ports 6650 and 6651.
    brokerProxyAllowedIPAddresses: "127.0.0.1",
    brokerProxyAllowedTargetPorts: "*",
    ...(tokenSecret !== undefined && {
      ...tokenSettings(Buffer.from(tokenSecret, "base64"), "proxy"),
      forwardAuthorizationCredentials: true,
    }),
  };
}

/** The web server starts last, so any response will do. */
async function probeProxy(adminUrl: string, signal: AbortSignal): Promise<string | undefined> {
  try {
    await fetch(`${adminUrl}/status.html`, { method: "HEAD", signal });
    return undefined;
  } catch (error) {
    return `its web server: ${String(error)}`;
  }
}
