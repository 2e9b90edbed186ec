import { formatServiceUrl } from "@pulsewire/protocol";
import { formatServiceHost } from "@pulsewire/protocol/internal";
import type { BrokerUrls } from "../connection/connection.ts";
import { type ServiceTarget, toServiceTarget } from "../connection/service-target.ts";
import { AlreadyClosedError, LookupError, NotConnectedError, NotSupportedError, type PulsarError } from "../errors.ts";
import type { LookupService, TopicConnector } from "../lookup/lookup-service.ts";
import { ClusterLink, type ClusterLinkOptions } from "./cluster-link.ts";

/**
 * Routes lookups and connections to the current cluster, or to the cluster that a topic has migrated to. A switch
 * closes the old connections, so producers and consumers reconnect through this object to the new cluster.
 */
export class ClusterSwitch {
  readonly #options: ClusterLinkOptions;
  #target: ServiceTarget;
  /** Formatted once, because diagnostics read it for each message. */
  #serviceUrl: string;
  #current: ClusterLink;
  /** Keyed by service URL. */
  readonly #migrated: Map<string, ClusterLink> = new Map();
  /** The switch count when each migration was first seen. A later switch invalidates the migration. */
  readonly #seenAt: WeakMap<BrokerUrls, number> = new WeakMap();
  #switches = 0;
  #isClosed = false;
  /** Counts the switches to a different cluster. */
  epoch = 0;
  /** Identifies the current cluster to other processes: the hosts by which the client first reached it. */
  name: string;
  readonly lookup: LookupService = {
    lookup: (topic, options) => this.#current.lookup.lookup(topic, options),
    partitions: (topic, options) => this.#current.lookup.partitions(topic, options),
    topicsOfNamespace: (namespace, options) => this.#current.lookup.topicsOfNamespace(namespace, options),
    schema: (topic, version) => this.#current.lookup.schema(topic, version),
  };
  readonly connector: TopicConnector = {
    connect: async (topic, options) => this.#linkTo(options.cluster).connect(topic, options),
  };
  readonly #serviceConnector: TopicConnector = {
    connect: async (topic, options) => {
      if (!this.#current.isHttp) return this.#current.connectToService(options.signal);
      throw new NotSupportedError("this operation is not supported with an HTTP service URL", { topic });
    },
  };

  constructor(options: ClusterLinkOptions) {
    this.#options = options;
    this.#target = options.target;
    this.#serviceUrl = formatServiceUrl(options.target);
    this.name = nameOf(options.target);
    this.#current = new ClusterLink(options.target, options);
  }

  /** The current service URL, without credentials. */
  get serviceUrl(): string {
    return this.#serviceUrl;
  }

  get target(): ServiceTarget {
    return this.#target;
  }

  /** Connects to any broker. Undefined while the service URL is HTTP. */
  get serviceConnector(): TopicConnector | undefined {
    return this.#current.isHttp ? undefined : this.#serviceConnector;
  }

  /** Whether a target shares an address with the current one. The protocol has no other way to identify a cluster. */
  isCurrentCluster({ hosts }: ServiceTarget): boolean {
    return hosts.some(({ host, port }) => this.#target.hosts.some((own) => own.host === host && own.port === port));
  }

  /** Switches cluster or credentials, closing every connection. */
  switchTo(target: ServiceTarget): void {
    if (this.#isClosed) return;
    const previous = this.#current;
    if (!this.isCurrentCluster(target)) {
      this.epoch += 1;
      this.name = nameOf(target);
    }
    this.#target = target;
    this.#serviceUrl = formatServiceUrl(target);
    this.#switches += 1;
    this.#current = new ClusterLink(target, this.#options);
    this.#closeMigrated(switchedError());
    previous.close(switchedError());
  }

  /** Closes all connections. Idempotent. */
  close(): void {
    this.#isClosed = true;
    const error = new AlreadyClosedError("the client is closed");
    this.#closeMigrated(error);
    this.#current.close(error);
  }

  /** Returns the link for a migrated topic (PIP-188), or the current link if there is no usable migration URL. */
  #linkTo(cluster: BrokerUrls | undefined): ClusterLink {
    if (cluster === undefined || this.#isStale(cluster)) return this.#current;
    const serviceUrl = this.#target.usesTls ? cluster.brokerServiceUrlTls : cluster.brokerServiceUrl;
    if (serviceUrl === undefined || serviceUrl === "" || this.#isClosed) return this.#current;
    const known = this.#migrated.get(serviceUrl);
    if (known !== undefined) return known;
    const link = new ClusterLink(this.#movedTarget(serviceUrl), this.#options);
    this.#migrated.set(serviceUrl, link);
    return link;
  }

  #isStale(cluster: BrokerUrls): boolean {
    const seenAt = this.#seenAt.get(cluster) ?? this.#switches;
    this.#seenAt.set(cluster, seenAt);
    return seenAt < this.#switches;
  }

  #movedTarget(serviceUrl: string): ServiceTarget {
    try {
      return toServiceTarget({ serviceUrl }, this.#target);
    } catch (cause) {
      throw new LookupError(`the topic migrated to an invalid URL: ${serviceUrl}`, { cause });
    }
  }

  #closeMigrated(error: PulsarError): void {
    for (const link of this.#migrated.values()) link.close(error);
    this.#migrated.clear();
  }
}

function nameOf({ hosts }: ServiceTarget): string {
  return hosts.map(formatServiceHost).toSorted().join();
}

function switchedError(): NotConnectedError {
  return new NotConnectedError("the client switched to another service URL");
}
