import { PulsarClient, Schema } from "@pulsewire/client";

const { PULSAR_SERVICE_URL: serviceUrl = "pulsar://localhost:6650" } = process.env;
const client = new PulsarClient({ serviceUrl });
const consumer = await client.subscribe({
  topic: "quickstart",
  subscription: "first-steps",
  subscriptionType: "Shared", // run several instances to share the messages
  schema: Schema.string,
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void client.close()); // ends the loop

console.log("waiting for messages (Ctrl-C to stop)");
for await (const message of consumer) {
  console.log(`received ${message.messageId.toString()}: ${message.value}`);
  await consumer.acknowledge(message); // unacknowledged messages are redelivered
}
