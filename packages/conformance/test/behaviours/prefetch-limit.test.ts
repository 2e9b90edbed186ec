// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { PulsarEvent } from "@pulsewire/nestjs";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { connectClient } from "../../src/pulsar-client/connect-client.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";

const LIMIT_BYTES = 64 * 1024 * 1024;
const MESSAGE_BYTES = 100_000;

interface Scene {
  readonly context: BehaviourContext<BrokerUnderTest>;
  /** The first has two partitions. */
  readonly topics: string[];
  readonly topicsPattern: string;
  readonly handler: () => void;
}

const subscription = "s";
const fixed = { autoScaledReceiverQueueSizeEnabled: false };

async function callForEach(messages: AsyncIterable<unknown>, handler: () => void): Promise<void> {
  for await (const _ of messages) handler();
}

const RECEIVERS: Readonly<Record<string, (scene: Scene) => Promise<unknown>>> = {
  "a listener with a pattern": ({ context, topicsPattern, handler }) =>
    context.connect().subscribe({ topicsPattern, subscription, messageListener: handler }),
  "a listener with a list and a receiverQueueSize": ({ context, topics, handler }) =>
    context.connect().subscribe({ topics, subscription, receiverQueueSize: 5000, messageListener: handler }),
  "receive() with a retry topic": async ({ context, topics, handler }) => {
    const consumer = await context.connect().subscribe({ topics, subscription, retryEnable: true });
    callForEach(consumer.messages(), handler).catch(() => {});
  },
  "a reader": ({ context, topics, handler }) =>
    context.connect().createReader({ topics, startMessageId: "earliest", readerListener: handler }),
  "a worker": ({ context, topics, handler }) => context.connect().createWorker({ topics, subscription, handler }),
  "a worker with fixed queues": ({ context, topicsPattern, handler }) =>
    context.connect().createWorker({ topicsPattern, subscription, consumer: fixed, handler }),
  "a NestJS handler with fixed queues": ({ context, topicsPattern, handler }) => {
    @Controller()
    class Handlers {
      @PulsarEvent(new RegExp(topicsPattern), { consumer: fixed })
      handle(): void {
        handler();
      }
    }
    return startNestService(context, [Handlers], { subscription });
  },
  "the drop-in": ({ context, topics, handler }) =>
    connectClient(context).subscribe({ topics, subscription, listener: handler }),
};

onEachBroker("the permits of all topics fit in one byte limit", (behaviour, broker) => {
  const gateway = async ({ context, topicsPattern, handler }: Scene): Promise<void> => {
    const consumer = await connectWebSocket(context).subscribe({ topicsPattern, subscription });
    callForEach(consumer.messages(), handler).catch(() => {});
  };
  // Apache Pulsar serves WebSocket clients with its Java client.
  const receivers = { ...RECEIVERS, ...(broker.name === "embedded" && { "a gateway session": gateway }) };
  for (const [title, start] of Object.entries(receivers)) {
    behaviour(title, async (context) => {
      const { admin, topic } = context;
      const [parted, others] = [`${topic}-0`, [1, 2, 3].map((index) => `${topic}-${index}`)];
      await admin.topics.createPartitionedTopic(parted, 2);
      const partitions = [`${parted}-partition-0`, `${parted}-partition-1`, ...others];
      const client = context.connect();
      const producers = await Promise.all(partitions.map((name) => client.createProducer({ topic: name })));
      let count = 0;
      await start({ context, topics: [parted, ...others], topicsPattern: `${topic}-\\d`, handler: () => void count++ });
      const value = Buffer.from(JSON.stringify("x".repeat(MESSAGE_BYTES)));
      // The second round gives the permits of the first time to reach the broker.
      for (const round of [1, 2]) {
        await Promise.all(producers.map((producer) => producer.send({ value })));
        await eventually(async () => expect(count).toBe(round * partitions.length));
      }
      const stats = await Promise.all(partitions.map((name) => admin.topics.getStats(name)));
      const consumers = stats.flatMap(({ subscriptions }) =>
        Object.values(subscriptions).flatMap((own) => own.consumers),
      );
      expect(consumers).toHaveLength(partitions.length);
      const permits = consumers.reduce((sum, { availablePermits }) => sum + availablePermits, 0);
      expect(permits * MESSAGE_BYTES).toBeLessThanOrEqual(LIMIT_BYTES);
    });
  }
});

onEachBroker("auto-scaled receiver queues", (behaviour) => {
  behaviour("share the byte limit among topics", async (context) => {
    const topics = Array.from({ length: 4 }, () => context.newTopic());
    const proxy = await context.startProxy();
    let permits = 0;
    proxy.onFrame(({ command }) => {
      if (command.type === "FLOW") permits += command.body.messagePermits;
      if (command.type === "MESSAGE") permits -= 1;
      return pass;
    });
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const limits = { autoScaledReceiverQueueSizeEnabled: true, receiverQueueSizeBytes: 16_000 };
    const consumer = await client.subscribe({ topics, subscription: "s", ...limits });
    for (const topic of topics) {
      const producer = await client.createProducer({ topic, batchingEnabled: false });
      await producer.sendMany(Array.from({ length: 100 }, () => ({ value: Buffer.alloc(1000) })));
    }
    await receive(consumer, 400);
    await consumer.close();
    // The limit, plus the share that each topic always gets.
    expect(permits).toBeLessThanOrEqual(16 + 4);
  });
});
