import { PulsarWebSocketClient, Schema } from "@pulsewire/websocket";

const { PULSAR_WEBSOCKET_URL: serviceUrl = "ws://localhost:8080" } = process.env;
const client = new PulsarWebSocketClient({ serviceUrl });
const consumer = await client.subscribe({
  topic: "quickstart-websocket",
  subscription: "first-steps",
  subscriptionType: "Shared",
  schema: Schema.string,
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void client.close()); // ends the loop

console.log("waiting for messages (Ctrl-C to stop)");
for await (const message of consumer) {
  console.log(`received ${message.messageId}: ${message.value}`);
  await consumer.acknowledge(message); // unacknowledged messages are redelivered
}
