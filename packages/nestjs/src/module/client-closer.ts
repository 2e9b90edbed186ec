import type { OnApplicationShutdown } from "@nestjs/common";
import type { PulsarClient } from "@pulsewire/client";

/** Closes a client and its resources after the microservices have closed. */
export class ClientCloser implements OnApplicationShutdown {
  readonly #client: PulsarClient;

  constructor(client: PulsarClient) {
    this.#client = client;
  }

  async onApplicationShutdown(): Promise<void> {
    await this.#client.close();
  }
}
