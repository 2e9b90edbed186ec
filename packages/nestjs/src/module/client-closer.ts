import type { OnApplicationShutdown } from "@nestjs/common";
import type { PulsarClient } from "@pulsewire/client";
import { type ClosingServer, closeWorkers } from "@pulsewire/client/internal";

/** Closes a client and its resources after the microservices have closed. */
export class ClientCloser implements OnApplicationShutdown {
  readonly #client: PulsarClient;

  constructor(client: PulsarClient) {
    this.#client = client;
  }

  /**
   * Returns whether the client has workers. They must not take new messages while the hooks run. A later `close()` sets
   * their time limit.
   */
  closeWorkers(server: ClosingServer): boolean {
    return closeWorkers(this.#client, Number.POSITIVE_INFINITY, server) !== undefined;
  }

  async onApplicationShutdown(): Promise<void> {
    await this.#client.close();
  }
}
