import { WebSocketClient } from "./client.ts";
import type { ClientOptions } from "./options/client-options.ts";
import { browserSockets } from "./socket/browser-socket.ts";

/**
 * A client for Pulsar's WebSocket API. Each producer, consumer and reader opens its own session when created and
 * reconnects automatically. Closing the client closes them all.
 */
export class PulsarWebSocketClient extends WebSocketClient {
  /** @throws InvalidConfigurationError listing every invalid option */
  constructor(options: ClientOptions) {
    super(options, browserSockets);
  }
}
