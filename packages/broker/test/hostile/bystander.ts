import { decodeEntry, encodeCommand, encodeSendFrame, SubType } from "@pulsewire/protocol";
import { RawClient, type ReceivedCommand } from "../server/raw-client.ts";

export function portOf(url: string): number {
  return Number(new URL(url).port);
}

/** Returns the next command, answering and skipping PINGs. */
export async function nextOf(client: RawClient): Promise<ReceivedCommand> {
  for (;;) {
    const command = await client.next();
    if (command === undefined) throw new Error("the broker has closed the connection");
    if (command.type !== "PING") return command;
    client.send("PONG", {});
  }
}

export async function connectTo(serviceUrl: string): Promise<RawClient> {
  const client = await RawClient.connect(portOf(serviceUrl));
  await client.connect();
  return client;
}

/** Encodes a SEND for producer 1. */
export function sendFrame(sequenceId: number, payload: Buffer, producerName = "p"): Buffer {
  return encodeSendFrame(
    { producerId: 1, sequenceId, numMessages: 1 },
    { producerName, sequenceId, publishTime: Date.now() },
    payload,
  );
}

/** Makes the broker the topic's owner and opens producer 1. */
export async function openProducer(client: RawClient, topic: string): Promise<void> {
  await client.request("LOOKUP", { topic, requestId: 1 }, "LOOKUP_RESPONSE");
  await client.request("PRODUCER", { topic, producerId: 1, requestId: 2 }, "PRODUCER_SUCCESS");
}

/** Makes the broker the topic's owner and opens consumer 1. */
export async function openConsumer(
  client: RawClient,
  topic: string,
  subscription = "s",
  subType: number = SubType.Exclusive,
): Promise<void> {
  await client.request("LOOKUP", { topic, requestId: 1 }, "LOOKUP_RESPONSE");
  const subscribe = { topic, subscription, subType, consumerId: 1, requestId: 2, initialPosition: 1 };
  await client.request("SUBSCRIBE", subscribe, "SUCCESS");
}

/** A well-behaved producer and consumer that other clients must not disturb. */
export class Bystander {
  readonly producer: RawClient;
  readonly consumer: RawClient;
  #sent = 0;

  private constructor(producer: RawClient, consumer: RawClient) {
    this.producer = producer;
    this.consumer = consumer;
  }

  static async start(serviceUrl: string, topic: string): Promise<Bystander> {
    const producer = await connectTo(serviceUrl);
    const consumer = await connectTo(serviceUrl);
    await openProducer(producer, topic);
    await openConsumer(consumer, topic);
    return new Bystander(producer, consumer);
  }

  /** Publishes messages and checks that each is confirmed and delivered once, in order. */
  async exchange(count: number): Promise<void> {
    const first = this.#sent;
    this.consumer.send("FLOW", { consumerId: 1, messagePermits: count });
    const frames: Buffer[] = [];
    for (let i = 0; i < count; i++) frames.push(sendFrame(this.#sent++, Buffer.from(String(first + i))));
    this.producer.sendBytes(Buffer.concat(frames));
    for (let i = 0; i < count; i++) {
      const receipt = await nextOf(this.producer);
      if (receipt.type !== "SEND_RECEIPT" || receipt.body.sequenceId !== first + i) {
        throw new Error(`expected receipt ${first + i}, got ${receipt.type}`);
      }
    }
    for (let i = 0; i < count; i++) await this.#take(first + i);
  }

  end(): void {
    this.producer.end();
    this.consumer.end();
  }

  async #take(expected: number): Promise<void> {
    const message = await nextOf(this.consumer);
    if (message.type !== "MESSAGE") throw new Error(`expected message ${expected}, got ${message.type}`);
    const text = decodeEntry(message.payload ?? Buffer.alloc(0)).payload.toString();
    if (text !== String(expected)) throw new Error(`expected message ${expected}, got ${text}`);
    this.consumer.sendBytes(encodeCommand("ACK", { consumerId: 1, ackType: 0, messageId: [message.body.messageId] }));
  }
}
