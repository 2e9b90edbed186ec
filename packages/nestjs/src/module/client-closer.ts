import type { OnApplicationShutdown } from "@nestjs/common";
import type { PulsarClient } from "@pulsewire/client";
import { type ClosingServer, internalsOf } from "@pulsewire/client/internal";
import { flushEvents } from "../client/flush-events.ts";
import type { PulsarClientProxy } from "../client/pulsar-client-proxy.ts";

/** Closes a connection's client and proxy, after the microservices have closed and every other hook has run. */
export class ClientCloser implements OnApplicationShutdown {
  readonly #client: PulsarClient | undefined;
  readonly #proxy: Partial<PulsarClientProxy>;

  /**
   * @param client undefined if the application closes it
   * @param proxy may be a test's mock
   */
  constructor(client: PulsarClient | undefined, proxy: Partial<PulsarClientProxy>) {
    this.#client = client;
    this.#proxy = proxy;
  }

  /**
   * Returns whether the client has workers. They must not take new messages while the hooks run. A later `close()` sets
   * their time limit.
   */
  closeWorkers(server: ClosingServer): boolean {
    return internalsOf(this.#client ?? {})?.closeWorkers(Number.POSITIVE_INFINITY, server) !== undefined;
  }

  /** The proxy closes last, because the client waits for workers that may still use it. */
  async onApplicationShutdown(): Promise<void> {
    await flushEvents(this.#proxy);
    await this.#client?.close();
    await this.#proxy.close?.();
  }
}
