import { PulsarWebSocketClient, Schema } from "@pulsewire/websocket";

const { PULSAR_WEBSOCKET_URL: serviceUrl = "ws://localhost:8080" } = process.env;
const client = new PulsarWebSocketClient({ serviceUrl });
const producer = await client.createProducer({ topic: "quickstart-websocket", schema: Schema.string });

for (const name of ["Ada", "Grace", "Barbara"]) {
  const messageId = await producer.send({ value: `Hello ${name}`, key: name });
  console.log(`published ${messageId}`);
}

await client.close();
