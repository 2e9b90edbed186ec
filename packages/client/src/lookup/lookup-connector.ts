import { type BrokerAddress, formatHostPort, isProxied } from "../connection/broker-address.ts";
import type { BrokerUrls, Connection } from "../connection/connection.ts";
import type { ConnectionPool } from "../connection/connection-pool.ts";
import { type LookupDiagnostics, lookupEnd, lookupStart } from "../monitoring/channels.ts";
import type { TopicConnector } from "../session/session-types.ts";
import { selectBrokerUrl } from "./broker-url.ts";
import type { LookupService } from "./lookup-service.ts";
import type { ServiceHosts } from "./service-hosts.ts";

export interface LookupConnectorOptions {
  readonly lookup: LookupService;
  readonly pool: Pick<ConnectionPool, "get">;
  readonly hosts: ServiceHosts;
  readonly usesTls: boolean;
}

/** Finds a topic's broker from a redirect hint or a lookup and returns a pooled connection to it. */
export class LookupConnector implements TopicConnector {
  readonly #options: LookupConnectorOptions;
  /** Whether the last lookup went through a proxy. Hints do not carry this information. */
  #isProxied = false;

  constructor(options: LookupConnectorOptions) {
    this.#options = options;
  }

  async connect(
    topic: string,
    options: { readonly signal: AbortSignal; readonly hint?: BrokerUrls | undefined },
  ): Promise<Connection> {
    const { lookup, pool } = this.#options;
    const { signal, hint } = options;
    let address = hint === undefined ? undefined : this.#follow(hint, topic);
    if (address === undefined) {
      address =
        lookupStart.hasSubscribers || lookupEnd.hasSubscribers
          ? await this.#observedLookup(topic, signal)
          : await lookup.lookup(topic, { signal });
      this.#isProxied = isProxied(address);
    }
    return pool.get(address, signal);
  }

  async #observedLookup(topic: string, signal: AbortSignal): Promise<BrokerAddress> {
    const diagnostics: LookupDiagnostics = { topic };
    lookupStart.publish(diagnostics);
    try {
      const address = await this.#options.lookup.lookup(topic, { signal });
      diagnostics.broker = formatHostPort(address.logical);
      return address;
    } catch (error) {
      diagnostics.error = error;
      throw error;
    } finally {
      lookupEnd.publish(diagnostics);
    }
  }

  /** Returns the hinted address, or undefined if the hint has no URL for this scheme. */
  #follow(hint: BrokerUrls, topic: string): BrokerAddress | undefined {
    const { hosts, usesTls } = this.#options;
    const url = usesTls ? hint.brokerServiceUrlTls : hint.brokerServiceUrl;
    if (url === undefined || url === "") return undefined;
    const logical = selectBrokerUrl(hint, usesTls, topic);
    return { logical, physical: this.#isProxied ? hosts.current : logical };
  }
}
