// Node only. A browser's console shows getters by itself, and the browser bundle has a size budget.
import { printAs } from "@pulsewire/protocol/internal";
import { PRINTED_FIELDS, ReceivedMessage } from "./consumer/message.ts";
import { WebSocketConsumer } from "./consumer/websocket-consumer.ts";
import { WebSocketProducer } from "./producer/websocket-producer.ts";
import { WebSocketReader } from "./reader/websocket-reader.ts";

/** Makes everything that a client creates print their public fields. */
export function installPrinting(): void {
  printAs(WebSocketProducer, "Producer", ["topic", "name", "state"]);
  printAs(WebSocketConsumer, "Consumer", ["topic", "subscription", "name", "state"]);
  printAs(WebSocketReader, "Reader", ["topic", "name", "state"]);
  printAs(ReceivedMessage, "Message", PRINTED_FIELDS);
}
