import { type Consumer, type Producer, PulsarClient } from "@pulsewire/client";
import type { Caller } from "./caller.ts";
import type { Order, Target } from "./transports.ts";

const parse = (bytes: Buffer): Order => JSON.parse(bytes.toString("utf8")) as Order;
const encode = (order: Order): Buffer => Buffer.from(JSON.stringify(order), "utf8");

/** The baseline: hand-written request/reply over two topics, correlated by order id. */
export class BinaryCaller implements Caller {
  readonly #requests: Producer<Uint8Array>;
  readonly #events: Producer<Uint8Array>;
  readonly #waiting: Map<number, (order: Order) => void> = new Map();

  private constructor(requests: Producer<Uint8Array>, events: Producer<Uint8Array>) {
    this.#requests = requests;
    this.#events = events;
  }

  static async open({ transport, address, prefix }: Target): Promise<BinaryCaller> {
    const client = new PulsarClient({ serviceUrl: address });
    const options = { blockIfQueueFull: true };
    const caller = new BinaryCaller(
      await client.createProducer({ ...options, topic: `${prefix}-requests`, batchingEnabled: transport === "client" }),
      await client.createProducer({ ...options, topic: `${prefix}-events` }),
    );
    await client.subscribe({
      topic: `${prefix}-replies`,
      subscription: "caller",
      messageListener: async (message, consumer: Consumer<Uint8Array>) => {
        const order = parse(message.data);
        caller.#waiting.get(order.id)?.(order);
        caller.#waiting.delete(order.id);
        await consumer.acknowledge(message);
      },
    });
    return caller;
  }

  async request(order: Order): Promise<Order> {
    const reply = new Promise<Order>((resolve) => this.#waiting.set(order.id, resolve));
    await this.#requests.send({ value: encode(order) });
    return reply;
  }

  emit(order: Order): Promise<unknown> {
    return this.#events.send({ value: encode(order) });
  }
}

/** The server for {@link BinaryCaller}. */
export async function serveByHand({ address, prefix }: Target, onEvent: () => void): Promise<void> {
  const client = new PulsarClient({ serviceUrl: address });
  const replies = await client.createProducer({ topic: `${prefix}-replies`, blockIfQueueFull: true });
  const shared = { subscription: "service", subscriptionType: "Shared", listenerConcurrency: 100 } as const;
  await client.subscribe({
    ...shared,
    topic: `${prefix}-requests`,
    messageListener: async (message, consumer) => {
      await replies.send({ value: encode(parse(message.data)) });
      await consumer.acknowledge(message);
    },
  });
  await client.subscribe({
    ...shared,
    topic: `${prefix}-events`,
    messageListener: async (message, consumer) => {
      if (parse(message.data).id >= 0) onEvent();
      await consumer.acknowledge(message);
    },
  });
}
