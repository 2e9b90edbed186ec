import { partitionNameOf, silentLogger, waitFor } from "@pulsewire/protocol/internal";
import { reportsOutage } from "../connection/outage.ts";
import { type ServiceInfo, type ServiceTarget, toServiceTarget } from "../connection/service-target.ts";
import { AlreadyClosedError, PulsarError, type PulsarErrorCode, TimeoutError } from "../errors.ts";
import { refusesCredentials } from "../faults/operator-faults.ts";
import { ignoreTopicError } from "../monitoring/check-health.ts";
import { Limiter } from "../util/limiter.ts";
import { ClusterLink, type ClusterLinkOptions } from "./cluster-link.ts";

export const PROBE_TIMEOUT_MS = 10_000;

// Every broker answers for any topic's partitions, but a lookup fails while that topic's own broker restarts.
// Even an old broker does not create a topic with a partition's name.
const ANY_TOPIC = partitionNameOf("persistent://public/default/health-check", 0);
// With `silentLogger` itself, warnings would go to the process.
const NO_LOGGER = { ...silentLogger };
/**
 * A broker that is busy, or whose metadata store is, still serves the topics that it has. Pulsar's proxy may report
 * both, and its own overload, as ServiceNotReady.
 */
const BUSY: ReadonlySet<PulsarErrorCode> = new Set([
  "BROKER_METADATA",
  "TOO_MANY_REQUESTS",
  "SERVICE_NOT_READY",
] as const);
// Longer than any lookup timeout, so that TooManyRequests is not retried until the probe times out.
const NO_RETRY = { initialMs: Number.MAX_SAFE_INTEGER, maxMs: Number.MAX_SAFE_INTEGER, policy: undefined };

/**
 * Resolves with whether a broker answers a request on a new connection. An open socket is no proof: a load balancer or
 * proxy accepts connections with no broker behind it.
 */
export async function probeCluster(
  service: ServiceInfo,
  client: ClusterLinkOptions,
  signal: AbortSignal,
): Promise<boolean> {
  try {
    await askOnNewConnections(toServiceTarget(service, client.defaults), client, signal);
    return true;
  } catch (error) {
    if (!signal.aborted)
      client.logger.info("a cluster did not answer the probe", { serviceUrl: service.serviceUrl, error });
    return false;
  }
}

/** Resolves once one of the hosts answers, and otherwise rejects with one's error. Leaves no connection open. */
export async function askOnNewConnections(
  target: ServiceTarget,
  client: ClusterLinkOptions,
  signal: AbortSignal,
): Promise<void> {
  const links: ClusterLink[] = [];
  try {
    const options: ClusterLinkOptions = {
      ...client,
      logger: NO_LOGGER,
      backoff: { ...client.backoff, ...NO_RETRY },
      inFlight: new Limiter(target.hosts.length),
      onOpened: () => {},
      onClosed: () => {},
    };
    // One link per host, so that a silent host does not use up the time of the others.
    for (const host of target.hosts) links.push(new ClusterLink({ ...target, hosts: [host] }, options));
    const onTimeout = (): TimeoutError => new TimeoutError("the probe timed out");
    await waitFor(Promise.any(links.map(ask)), { signal, clock: client.clock, timeoutMs: PROBE_TIMEOUT_MS, onTimeout });
  } catch (error) {
    throw error instanceof AggregateError ? (error.errors.find(refusesCredentials) ?? error.errors[0]) : error;
  } finally {
    for (const link of links) link.close(new AlreadyClosedError("the probe finished"));
  }
}

async function ask({ lookup }: ClusterLink): Promise<void> {
  try {
    await lookup.partitions(ANY_TOPIC, { autoCreate: false });
  } catch (error) {
    if (!PulsarError.isPulsarError(error) || !BUSY.has(error.code) || reportsOutage(error)) ignoreTopicError(error);
  }
}
