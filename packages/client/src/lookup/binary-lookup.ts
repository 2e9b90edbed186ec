import {
  type CommandLookupTopicResponse,
  type KeyValue,
  LookupType,
  PartitionedMetadataLookupType,
  TopicsMode,
} from "@pulsewire/protocol";
import { waitFor } from "@pulsewire/protocol/internal";
import type { BrokerAddress } from "../connection/broker-address.ts";
import type { Connection } from "../connection/connection.ts";
import type { ConnectionPool } from "../connection/connection-pool.ts";
import { LookupError, type PulsarError } from "../errors.ts";
import { BaseLookup, type LookupCall, type LookupSettings } from "./base-lookup.ts";
import { selectBrokerUrl } from "./broker-url.ts";
import type { LookupService, PartitionsOptions, TopicSchema, TopicsOfNamespaceOptions } from "./lookup-service.ts";
import { guardPartitionsRequest } from "./missing-namespace.ts";
import { requestSchema } from "./request-schema.ts";

/**
 * Looks up topics over the binary protocol, starting at a service URL host and following redirects.
 *
 * Host failures and overload are retried within the lookup timeout. Other errors are left to the caller.
 */
export class BinaryLookup extends BaseLookup implements LookupService {
  readonly #pool: Pick<ConnectionPool, "get">;
  readonly #properties: readonly KeyValue[] | undefined;

  constructor(options: LookupSettings, pool: Pick<ConnectionPool, "get">) {
    super(options);
    this.#pool = pool;
    const properties = Object.entries(options.lookupProperties).map(([key, value]) => ({ key, value }));
    this.#properties = properties.length === 0 ? undefined : properties;
  }

  partitions(topic: string, options: PartitionsOptions = {}): Promise<number> {
    return this.run(topic, options.signal, (call) => this.#requestPartitions(call, options.autoCreate ?? true));
  }

  topicsOfNamespace(namespace: string, options: TopicsOfNamespaceOptions): Promise<readonly string[] | undefined> {
    return this.run(namespace, options.signal, (call) => this.#listTopics(call, options));
  }

  /** Queries the service host and follows redirects. */
  protected override async findBroker(call: LookupCall): Promise<BrokerAddress> {
    const { maxLookupRedirects, listenerName } = this.options;
    const { topic, signal } = call;
    let address: BrokerAddress = { logical: call.host, physical: call.host };
    let authoritative = false;
    for (let redirects = 0; redirects <= maxLookupRedirects; redirects++) {
      const connection = await this.#connect(address, call);
      const response: CommandLookupTopicResponse = await connection.request(
        "LOOKUP",
        { topic, authoritative, advertisedListenerName: listenerName, properties: this.#properties },
        { topic, signal, timeoutMs: this.remainingMs(call) },
      );
      const found = response.response === LookupType.Connect;
      // Failed without an error code, or the field is missing. A missing field must not default to Redirect (0).
      if (!found && response.response !== LookupType.Redirect) {
        throw new LookupError(response.message || "the topic lookup failed", { topic });
      }
      address = this.#addressOf(response, call);
      if (found) return address;
      authoritative = response.authoritative === true;
    }
    throw new LookupError(`the lookup exceeded ${maxLookupRedirects} redirects`, { topic });
  }

  async #requestPartitions(call: LookupCall, autoCreate: boolean): Promise<number> {
    const { topic, signal } = call;
    const connection = await this.#connect({ logical: call.host, physical: call.host }, call);
    await guardPartitionsRequest(connection, topic, { topic, signal, timeoutMs: this.remainingMs(call) });
    // An older broker ignores the field and auto-creates the topic anyway.
    const canForbid = connection.features.supportsGetPartitionedMetadataWithoutAutoCreation === true;
    const body = { topic, metadataAutoCreationEnabled: canForbid ? autoCreate : undefined };
    const response = await connection.request("PARTITIONED_METADATA", body, {
      topic,
      signal,
      timeoutMs: this.remainingMs(call),
    });
    if (response.response !== PartitionedMetadataLookupType.Success) {
      throw new LookupError(response.message || "the broker did not return a partition count", { topic });
    }
    return response.partitions ?? 0;
  }

  /** @param call holds the namespace in `topic` */
  async #listTopics(call: LookupCall, options: TopicsOfNamespaceOptions): Promise<readonly string[] | undefined> {
    const { topic: namespace, signal } = call;
    const { mode, pattern: topicsPattern, hash: topicsHash } = options;
    const connection = await this.#connect({ logical: call.host, physical: call.host }, call);
    const response = await connection.request(
      "GET_TOPICS_OF_NAMESPACE",
      { namespace, mode: TopicsMode[mode], topicsPattern, topicsHash },
      { topic: namespace, signal, timeoutMs: this.remainingMs(call) },
    );
    // Brokers without hash support omit the field and always send the list.
    return response.changed === false ? undefined : (response.topics ?? []);
  }

  protected override requestSchema(
    topic: string,
    schemaVersion: Uint8Array | undefined,
  ): Promise<TopicSchema | undefined> {
    return this.run(topic, undefined, async (call) => {
      const connection = await this.#connect({ logical: call.host, physical: call.host }, call);
      return requestSchema(connection, topic, schemaVersion, { timeoutMs: this.remainingMs(call) });
    });
  }

  /** Connects within the remaining lookup time. */
  #connect(address: BrokerAddress, call: LookupCall): Promise<Connection> {
    const { clock } = this.options;
    const { signal } = call;
    const onTimeout = (): PulsarError => this.timeout(call);
    return waitFor(this.#pool.get(address, signal), { clock, signal, timeoutMs: this.remainingMs(call), onTimeout });
  }

  #addressOf(response: CommandLookupTopicResponse, call: LookupCall): BrokerAddress {
    const logical = selectBrokerUrl(response, this.options.usesTls, call.topic);
    // Set by a proxy, or by a broker that is unreachable at its advertised address.
    return { logical, physical: response.proxyThroughServiceUrl === true ? call.host : logical };
  }
}
