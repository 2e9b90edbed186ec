import { PulsarClient, Schema } from "@pulsewire/client";

const { PULSAR_SERVICE_URL: serviceUrl = "pulsar://localhost:6650" } = process.env;
const client = new PulsarClient({ serviceUrl });
const reader = await client.createReader({
  topic: "quickstart",
  startMessageId: "earliest", // or "latest" or a message id; use startTimestamp for a time
  schema: Schema.string,
});

while (await reader.hasMessageAvailable()) {
  const { messageId, publishTime, value } = await reader.readNext();
  console.log(`${messageId.toString()} at ${new Date(publishTime).toLocaleTimeString()}: ${value}`);
}

await client.close();
