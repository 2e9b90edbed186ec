import { PulsarClient, Schema } from "@pulsewire/client";

const { PULSAR_SERVICE_URL: serviceUrl = "pulsar://localhost:6650" } = process.env;
const client = new PulsarClient({ serviceUrl });
const producer = await client.createProducer({ topic: "quickstart", schema: Schema.string });

for (const name of ["Ada", "Grace", "Barbara"]) {
  const messageId = await producer.send({ value: `Hello ${name}`, key: name });
  console.log(`published ${messageId.toString()}`);
}

await client.close();
