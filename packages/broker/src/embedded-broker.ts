import { BrokerHandle } from "./core/broker-handle.ts";
import type { BrokerRuntime } from "./core/broker-runtime.ts";
import { startRuntime } from "./core/locked-down.ts";
import type { BrokerOptions } from "./options/broker-options.ts";

/**
 * An in-process broker compatible with Apache Pulsar. Connect any client to {@link EmbeddedBroker.serviceUrl}, inspect
 * state with `topics`, and inject failures with `faults`. It keeps the process alive until you stop it with `close()`
 * or `await using`.
 *
 * @example
 * ```ts
 * import { EmbeddedBroker } from "@pulsewire/broker";
 * import { PulsarClient, Schema } from "@pulsewire/client";
 *
 * const broker = await EmbeddedBroker.start();
 * const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
 * const producer = await client.createProducer({ topic: "notes", schema: Schema.string });
 * await producer.send({ value: "hello" });
 *
 * await client.close();
 * await broker.close();
 * ```
 */
export class EmbeddedBroker extends BrokerHandle {
  /** `pulsar://host:port`. Stable across restarts. */
  readonly serviceUrl: string;
  /** `pulsar+ssl://host:port`; undefined without TLS. */
  readonly serviceUrlTls: string | undefined;
  /** `http://host:port` for the admin REST API, HTTP lookup and metrics. */
  readonly webServiceUrl: string;
  /** `https://host:port`; undefined without TLS. */
  readonly webServiceUrlTls: string | undefined;

  private constructor(runtime: BrokerRuntime) {
    super(runtime);
    const { address } = runtime.endpoint(0);
    this.serviceUrl = address.serviceUrl;
    this.serviceUrlTls = address.serviceUrlTls;
    this.webServiceUrl = address.webServiceUrl;
    this.webServiceUrlTls = address.webServiceUrlTls;
  }

  /**
   * Starts a broker. Resolves once it is listening.
   *
   * @throws BrokerError INVALID_OPTIONS (lists all problems), ADDRESS_IN_USE, LISTEN_FAILED, STORAGE_IN_USE,
   * STORAGE_CORRUPT, STORAGE_IO
   */
  static async start(options: BrokerOptions = {}): Promise<EmbeddedBroker> {
    const runtime = await startRuntime(options, ({ port, webServicePort, tls }) => [
      { port, webServicePort, tlsPort: tls?.port ?? 0, tlsWebServicePort: tls?.webServicePort ?? 0 },
    ]);
    return new EmbeddedBroker(runtime);
  }

  /** Unloads a topic or all its partitions, which makes clients reconnect. @throws BrokerError NOT_FOUND */
  unload(topic: string): Promise<void> {
    return this.faults.unload(topic);
  }
}
