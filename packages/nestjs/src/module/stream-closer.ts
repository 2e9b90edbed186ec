import type { BeforeApplicationShutdown } from "@nestjs/common";
import type { HttpAdapterHost } from "@nestjs/core";
import { ServerStreams } from "@pulsewire/client/internal";

/** Time for a page to get its last replies and confirm the close. */
const TIMEOUT_MS = 3000;

/** Ends the event streams, long polls and gateway sessions of the HTTP server. Nest would wait for them forever. */
export class StreamCloser implements BeforeApplicationShutdown {
  readonly #host: HttpAdapterHost;

  constructor(host: HttpAdapterHost) {
    this.#host = host;
  }

  async beforeApplicationShutdown(): Promise<void> {
    await ServerStreams.of(this.#host.httpAdapter?.getHttpServer())?.end(TIMEOUT_MS);
  }
}
