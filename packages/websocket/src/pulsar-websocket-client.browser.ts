import { WebSocketClient } from "./client.ts";
import type { ClientOptions } from "./options/client-options.ts";
import { browserSockets } from "./socket/browser-socket.ts";

/**
 * A client for Pulsar's WebSocket API. Each producer, consumer and reader opens its own session when created and
 * reconnects automatically. Closing the client closes them all.
 *
 * @example
 * ```ts
 * import { PulsarWebSocketClient, Schema } from "@pulsewire/websocket";
 *
 * const client = new PulsarWebSocketClient({ serviceUrl: "ws://localhost:8080" });
 * const notes = { topic: "notes", schema: Schema.string };
 * const consumer = await client.subscribe({ ...notes, subscription: "printer" });
 * const producer = await client.createProducer(notes);
 *
 * await producer.send({ value: "hello" });
 * const message = await consumer.receive();
 * console.log(message.value);
 * await consumer.acknowledge(message);
 * await client.close();
 * ```
 */
export class PulsarWebSocketClient extends WebSocketClient {
  /** @throws InvalidConfigurationError listing every invalid option */
  constructor(options: ClientOptions) {
    super(options, browserSockets);
  }
}
