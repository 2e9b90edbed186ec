import { printAs } from "@pulsewire/protocol/internal";
import { WebSocketClient } from "./client.ts";
import type { ClientOptions } from "./options/client-options.ts";
import { OptionReader } from "./options/option-reader.ts";
import { readServiceUrls } from "./options/service-urls.ts";
import { installPrinting } from "./printing.ts";
import { nodeSockets } from "./socket/node-socket.ts";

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
  static {
    printAs(PulsarWebSocketClient, "PulsarWebSocketClient", [["serviceUrl", (client) => client.#serviceUrl], "state"]);
    installPrinting();
  }

  /** Without credentials and path, which may hold a secret too. */
  readonly #serviceUrl: string;

  /** @throws InvalidConfigurationError listing every invalid option */
  constructor(options: ClientOptions) {
    super(options, nodeSockets);
    const urls = readServiceUrls(new OptionReader("client options", options));
    this.#serviceUrl = urls.map((url) => new URL(url).origin).join();
  }
}
