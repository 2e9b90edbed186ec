import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { MAX_PENDING_SENDS, type Work } from "./work.ts";

/** The `@pulsewire/websocket` equivalent of `startRawProducer`. */
export async function startOurProducer(
  serviceUrl: string,
  topic: string,
  payload: Uint8Array,
  batchingEnabled: boolean,
): Promise<Work> {
  const client = new PulsarWebSocketClient({ serviceUrl });
  const producer = await client.createProducer({ topic, batchingEnabled, maxPendingMessages: MAX_PENDING_SENDS });
  let isClosed = false;
  const work: Work = {
    count: 0,
    close: async () => {
      isClosed = true;
      await client.close();
    },
  };
  const keepSending = async (): Promise<void> => {
    while (!isClosed) {
      await producer.send({ value: payload });
      work.count += 1;
    }
  };
  for (let open = 0; open < MAX_PENDING_SENDS; open++) void keepSending();
  return work;
}

/** The `@pulsewire/websocket` equivalent of `startRawConsumer`. */
export async function startOurConsumer(serviceUrl: string, topic: string, subscription: string): Promise<Work> {
  const client = new PulsarWebSocketClient({ serviceUrl });
  const consumer = await client.subscribe({ topic, subscription, subscriptionInitialPosition: "Earliest" });
  const work: Work = { count: 0, close: () => client.close() };
  const consume = async (): Promise<void> => {
    for await (const message of consumer) {
      if (message.data.length === 0) throw new Error("received an empty payload");
      await consumer.acknowledge(message);
      work.count += 1;
    }
  };
  void consume();
  return work;
}
