import { Deadline, type WaitOptions } from "../deadline.ts";
import { LauncherError } from "../errors.ts";
import { Broker, type BrokerHandle } from "../instance/broker-handle.ts";
import { createAccess, type InstanceAccess } from "../instance/instance-access.ts";
import { InstanceFolder } from "../instance/instance-folder.ts";
import { createSecurity } from "../instance/instance-security.ts";
import { toSavedState } from "../instance/saved-state.ts";
import { Service, type ServiceHandle } from "../instance/service-handle.ts";
import { withStartAttempts } from "../instance/start-attempts.ts";
import { prepare } from "../prepare.ts";
import { type JavaCommand, JavaProcess } from "../process/java-process.ts";
import { lastLines, readFrom } from "../process/log-file.ts";
import type { ClusterOptions } from "./cluster-options.ts";
import { brokerCount, chooseClusterPorts } from "./cluster-ports.ts";
import { type ClusterServices, createClusterServices } from "./cluster-services.ts";

/** A running cluster with ZooKeeper, a bookie and brokers in separate processes. */
export interface Cluster extends InstanceAccess, AsyncDisposable {
  /** Each broker can be stopped, killed and started independently. */
  readonly brokers: readonly BrokerHandle[];
  readonly bookie: ServiceHandle;
  readonly zooKeeper: ServiceHandle;
  /** Multi-host URL of all brokers, e.g. `pulsar://127.0.0.1:a,127.0.0.1:b`. */
  readonly serviceUrl: string;
  /** Multi-host `pulsar+ssl://` URL, or undefined without TLS. */
  readonly serviceUrlTls: string | undefined;
  /** Holds configuration, data and logs. */
  readonly dir: string;
  /** Starts any stopped services: ZooKeeper, then the bookie, then the brokers. `timeoutMs` defaults to 180,000. */
  start(options?: WaitOptions): Promise<void>;
  /** Gracefully stops the brokers, then the bookie, then ZooKeeper. Keeps data and ports. */
  stop(): Promise<void>;
  /** Sends SIGKILL to all services. Keeps data and ports. */
  kill(): Promise<void>;
  restart(options?: WaitOptions): Promise<void>;
  /** Permanently stops the cluster and removes its temporary directory. */
  close(): Promise<void>;
}

const startTimeoutMs = 180_000;

/**
 * Starts a cluster and waits until all brokers are registered and serve `public/default`. `timeoutMs` defaults to
 * 180,000. Throws the same errors as `startStandalone`.
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  brokerCount(options);
  const distribution = await prepare({
    version: options.version,
    signal: options.signal,
    onProgress: options.onProgress,
    useClassArchive: options.useClassArchive,
  });
  const deadline = new Deadline("Apache Pulsar cluster startup", options, startTimeoutMs);
  const folder = await InstanceFolder.open(options.dir, options.keep ?? false);
  const saved = toSavedState(await folder.readState());
  return await withStartAttempts(folder, saved !== undefined, async () => {
    deadline.check();
    const security = await createSecurity(options, folder.path, saved);
    const ports = await chooseClusterPorts(options, saved?.ports ?? {}, security.tls !== undefined);
    const services = await createClusterServices({
      distribution,
      folder: folder.path,
      ports,
      security,
      settings: options.config ?? {},
      heapMb: options.heapMb ?? 768,
      directMemoryMb: options.directMemoryMb ?? 768,
      jvmArgs: options.jvmArgs ?? [],
    });
    const wait: WaitOptions = { signal: deadline.signal, timeoutMs: options.timeoutMs ?? startTimeoutMs };
    try {
      await startServices(services, wait, saved === undefined ? deadline : undefined);
    } catch (error) {
      await killServices(services);
      throw error;
    }
    await folder.writeState({
      ports: ports.byName,
      tokenSecret: security.tokenSecret?.toString("base64"),
      tls: security.tls,
    });
    const access = createAccess(security);
    const brokers = services.brokers.map((service, index) => {
      return new Broker(service, ports.brokers[index] ?? { binary: 0, http: 0 }, access.adminToken);
    });
    return createCluster(services, brokers, access, folder);
  });
}

function createCluster(
  services: ClusterServices,
  brokers: readonly Broker[],
  access: InstanceAccess,
  folder: InstanceFolder,
): Cluster {
  const start = async (wait: WaitOptions = {}): Promise<void> => {
    const deadline = new Deadline("Apache Pulsar cluster startup", wait, startTimeoutMs);
    await startServices(services, { signal: deadline.signal, timeoutMs: wait.timeoutMs ?? startTimeoutMs }, undefined);
  };
  const stop = async (): Promise<void> => await stopServices(services);
  const close = async (): Promise<void> => {
    await stop();
    await folder.close();
  };
  return {
    ...access,
    brokers,
    bookie: new Service(services.bookie),
    zooKeeper: new Service(services.zooKeeper),
    serviceUrl: joinUrls(brokers.map((broker) => broker.serviceUrl)) ?? "",
    serviceUrlTls: joinUrls(brokers.flatMap((broker) => broker.serviceUrlTls ?? [])),
    dir: folder.path,
    start,
    stop,
    kill: async () => await killServices(services),
    restart: async (wait) => {
      await stop();
      await start(wait);
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

/** Joins `scheme://a` and `scheme://b` into `scheme://a,b`. */
function joinUrls(urls: readonly string[]): string | undefined {
  const [first, ...rest] = urls;
  return first === undefined ? undefined : [first, ...rest.map((url) => url.replace(/^.*:\/\//u, ""))].join(",");
}

/** Pass `setup` for a new cluster, to initialize its metadata before the bookie starts. */
async function startServices(services: ClusterServices, wait: WaitOptions, setup: Deadline | undefined): Promise<void> {
  await services.zooKeeper.start(wait);
  if (setup !== undefined) await runToEnd("cluster metadata setup", services.metadataSetup, setup);
  await services.bookie.start(wait);
  await settleAll(services.brokers.map((broker) => broker.start(wait)));
}

/** Stops brokers first, because their shutdown hangs for minutes without a bookie. */
async function stopServices(services: ClusterServices): Promise<void> {
  await settleAll(services.brokers.map((broker) => broker.stop()));
  await services.bookie.stop();
  await services.zooKeeper.stop();
}

async function killServices(services: ClusterServices): Promise<void> {
  await settleAll([...services.brokers, services.bookie, services.zooKeeper].map((service) => service.kill()));
}

/** Waits for all promises before throwing the first error, so nothing is left running. */
async function settleAll(promises: readonly Promise<void>[]): Promise<void> {
  const results = await Promise.allSettled(promises);
  for (const result of results) if (result.status === "rejected") throw result.reason;
}

async function runToEnd(what: string, command: JavaCommand, deadline: Deadline): Promise<void> {
  const process = await JavaProcess.start(command);
  const onAbort = (): void => void process.kill();
  deadline.signal.addEventListener("abort", onAbort);
  try {
    if (deadline.isExpired) onAbort();
    const { code } = await process.untilExit();
    deadline.check();
    if (code === 0) return;
    const log = lastLines(await readFrom(command.logFile, 0), 25);
    throw new LauncherError(
      "START_FAILED",
      `${what} failed (exit code ${String(code)}). Log: ${command.logFile}\n${log}`,
    );
  } finally {
    deadline.signal.removeEventListener("abort", onAbort);
  }
}
