// The short program that a user would write instead of `pulsewire read` or `pulsewire consume`.
// Arguments: read|consume SERVICE_URL TOPIC SUBSCRIPTION COUNT
import { once } from "node:events";
import { type Message, PulsarClient } from "@pulsewire/client";

type Received = Message<Uint8Array>;

const LINES_PER_WRITE = 1000;

const [command, serviceUrl = "", topic = "", subscription = "", count] = process.argv.slice(2);
const client = new PulsarClient({ serviceUrl });
if (command === "read") {
  const reader = await client.createReader({ topic, startMessageId: "earliest" });
  await print(
    () => reader.readNext(),
    () => {},
  );
} else {
  const consumer = await client.subscribe({ topic, subscription });
  await print(
    () => consumer.receive(),
    (message) => void consumer.acknowledge(message),
  );
}
await client.close();

async function print(next: () => Promise<Received>, onFormatted: (message: Received) => void): Promise<void> {
  for (let left = Number(count); left > 0; left -= LINES_PER_WRITE) {
    let output = "";
    for (let line = 0; line < Math.min(left, LINES_PER_WRITE); line++) {
      const message = await next();
      output += `${JSON.stringify({
        messageId: message.messageId.toString(),
        topic: message.topic,
        publishTime: new Date(message.publishTime).toISOString(),
        key: message.key,
        properties: message.properties,
        value: JSON.parse(message.data.toString()),
      })}\n`;
      onFormatted(message);
    }
    if (!process.stdout.write(output)) await once(process.stdout, "drain");
  }
}
