import { PulsarWebSocketClient, Schema } from "@pulsewire/websocket";

const { PULSAR_WEBSOCKET_URL: serviceUrl = "ws://localhost:8080" } = process.env;
const client = new PulsarWebSocketClient({ serviceUrl });
const reader = await client.createReader({
  topic: "quickstart-websocket",
  startMessageId: "earliest", // or "latest", or a message id
  schema: Schema.string,
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void client.close()); // ends the loop

console.log("reading (Ctrl-C to stop)");
for await (const { messageId, publishTime, value } of reader) {
  console.log(`${messageId} at ${new Date(publishTime).toLocaleTimeString()}: ${value}`);
}
