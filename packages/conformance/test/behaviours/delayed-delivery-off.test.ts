// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { type Logger, type Message, type PulsarClient, Schema } from "@pulsewire/client";
import { PulsarEvent } from "@pulsewire/nestjs";
import { expect } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { collectLog, WAIT } from "./readiness-kit.ts";

interface Scene {
  readonly context: BehaviourContext<BehaviourBroker>;
  readonly client: PulsarClient;
  readonly logger: Logger;
  readonly topic: string;
  /** Counts a delivery. */
  readonly handler: () => void;
  /** Counts a delivery, and fails the first. */
  readonly failOnce: () => void;
}

interface Path {
  readonly start: (scene: Scene) => Promise<unknown>;
  /** The producer's delay. Without one, the path retries the message. */
  readonly deliverAfterMs?: number;
  /** The number of deliveries of a retried message. Default 2. */
  readonly attempts?: number;
  readonly isSilent?: boolean;
}

const LONG_MS = 600_000;
const schema = Schema.json<string>();
const own = { subscription: "s", schema } as const;
const retry = { minDelayMs: LONG_MS, maxDelayMs: LONG_MS };

function reconsumer(topicOf: (topic: string) => string = (topic) => topic): Path["start"] {
  return async ({ client, topic, handler }) => {
    const consumer = await client.subscribe({
      ...own,
      topic,
      subscriptionType: "Shared",
      retryEnable: true,
      deadLetterPolicy: {
        maxRedeliverCount: 3,
        initialSubscriptionName: "s",
        retryLetterTopic: topicOf(`${topic}-later`),
      },
      messageListener: async (message: Message<string>) => {
        handler();
        if (message.topic === topic) await consumer.reconsumeLater(message, LONG_MS);
      },
    });
  };
}

const consumerOf =
  (subscriptionType: "Shared" | "Key_Shared"): Path["start"] =>
  ({ client, topic, handler }) =>
    client.subscribe({ ...own, topic, subscriptionType, messageListener: handler });

const PATHS: Readonly<Record<string, Path>> = {
  "a worker's retry": {
    start: ({ client, topic, failOnce }) => client.createWorker({ ...own, topic, retry, handler: failOnce }),
  },
  "a worker with the default retry options": {
    attempts: 5,
    start: ({ client, topic, handler }) => {
      const fail = (): void => {
        handler();
        throw new Error("the bank is down");
      };
      return client.createWorker({ ...own, topic, handler: fail });
    },
  },
  "a NestJS handler's retry": {
    start: ({ context, logger, topic, failOnce }) => {
      @Controller()
      class Handlers {
        @PulsarEvent(topic)
        handle(): void {
          failOnce();
        }
      }
      const client = { serviceUrl: context.broker.serviceUrl, logger };
      return startNestService(context, [Handlers], { client, retry: { ...retry, mode: "retryTopic" } });
    },
  },
  "reconsumeLater()": { start: reconsumer() },
  "a worker's delayed message": {
    deliverAfterMs: LONG_MS,
    start: ({ client, topic, handler }) => client.createWorker({ ...own, topic, handler }),
  },
  "a Shared consumer's delayed message": { deliverAfterMs: LONG_MS, start: consumerOf("Shared") },
  "a Key_Shared consumer's delayed message": { deliverAfterMs: LONG_MS, start: consumerOf("Key_Shared") },
  "a delay that a tick or a clock could explain": { deliverAfterMs: 4000, isSilent: true, start: consumerOf("Shared") },
  "a table view": {
    deliverAfterMs: LONG_MS,
    isSilent: true,
    start: async ({ client, topic, handler }) => (await client.createTableView({ topic, schema })).listen(handler),
  },
  "a dead letter of a delayed message": {
    deliverAfterMs: LONG_MS,
    isSilent: true,
    start: async (scene) => {
      const { context, topic } = scene;
      await consumerOf("Shared")({ ...scene, topic: `${topic}-s-DLQ` });
      const handler = (): Promise<void> => Promise.reject(new Error("unusable"));
      await context
        .connect({ logger: collectLog().logger })
        .createWorker({ ...own, topic, retry: { maxAttempts: 1 }, handler });
    },
  },
};

/** Returns the warnings about delays, once the path has got its message early. */
async function run(
  context: BehaviourContext<BehaviourBroker>,
  { start, deliverAfterMs, attempts = 2 }: Path,
): Promise<string[]> {
  const { topic } = context;
  const { logger, lines } = collectLog();
  const client = context.connect({ logger });
  let deliveries = 0;
  const handler = (): void => void deliveries++;
  const failOnce = (): void => {
    if (++deliveries === 1) throw new Error("the bank is down");
  };
  await start({ context, client, logger, topic, handler, failOnce });
  await (await client.createProducer({ topic, schema })).send({ key: "a", value: "order", deliverAfterMs });
  await expect.poll(() => deliveries, WAIT).toBe(deliverAfterMs === undefined ? attempts : 1);
  return lines.filter((line) => line.includes("DELAY_IGNORED"));
}

onEachBroker("with delayed delivery turned off", (behaviour) => {
  for (const [title, path] of Object.entries(PATHS)) {
    behaviour(`${title} causes ${path.isSilent ? "no" : "a"} warning`, async (context) => {
      await context.admin.namespaces.setDelayedDeliveryMessages(context.namespace, { active: false, tickTime: 1000 });
      const warning = /^PULSEWIRE_DELAY_IGNORED .*may be turned off.*long tick.*clock/;
      expect(await run(context, path)).toEqual(path.isSilent ? [] : [expect.stringMatching(warning)]);
    });
  }
});

onEachBroker("a non-persistent retry topic", (behaviour) => {
  behaviour("causes a warning, because it ignores delays", async (context) => {
    expect(await run(context, { start: reconsumer((topic) => `non-${topic}`) })).toEqual([
      expect.stringContaining("use a persistent topic"),
    ]);
  });
});
