// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import {
  type PulsarContext,
  PulsarEvent,
  type PulsarHandlerControl,
  type PulsarHandlerOptions,
  PulsarRecord,
} from "@pulsewire/nestjs";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import { backlogOf } from "../../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, squaresController, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const SOON = { timeout: 15_000 };

async function startOrders(
  context: BehaviourContext<BehaviourBroker>,
  options: PulsarHandlerOptions,
  handle: (value: number, attempt: number, orders: PulsarHandlerControl) => void,
  topic: string | RegExp = context.topic,
) {
  @Controller()
  class Orders {
    @PulsarEvent(topic, { name: "orders", ...options })
    handle(@Payload() value: number, @Ctx() message: PulsarContext): void {
      handle(value, message.getAttempt(), orders);
    }
  }
  const { server } = await startNestService(context, [Orders]);
  const orders: PulsarHandlerControl = server.handlers.get("orders");
  return { server, orders, untilLeft: () => expect.poll(() => server.consumers, SOON).toEqual([]) };
}

/** Longer than a paused handler stays subscribed. */
function longPause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 1500));
}

onEachBroker("a paused Nest handler", (behaviour) => {
  for (const [mode, delayMs] of [
    ["nack", 100],
    ["nack", 60_000],
    ["inline", 60_000],
  ] as const) {
    behaviour(`keeps counting attempts (${mode} retries after ${delayMs} ms)`, async (context) => {
      const attempts: number[] = [];
      const retry = { mode, maxAttempts: 2, minDelayMs: delayMs, maxDelayMs: delayMs };
      const { orders, untilLeft } = await startOrders(context, { retry }, (_, attempt, own) => {
        attempts.push(attempt);
        own.pause();
        throw new Error("the database is down");
      });
      await firstValueFrom(connectNestClient(context).emit(context.topic, 1));
      await untilLeft();
      orders.resume();
      await expect.poll(() => attempts, SOON).toHaveLength(2);
      expect(attempts).toEqual([1, 2]);
      await expect.poll(() => backlogOf(context, context.topic, "service"), SOON).toBe(0);
    });
  }

  behaviour("gets through a batch that the broker only redelivers whole", async (context) => {
    const seen: number[] = [];
    const options = { concurrency: 1, consumer: { batchIndexAckEnabled: false } };
    const { orders, untilLeft } = await startOrders(context, options, (value, _, own) => {
      if (seen.push(value) % 2 === 0) own.pause();
    });
    const producer = await context.connect().createProducer({ topic: context.topic, batchingMaxPublishDelayMs: 100 });
    await Promise.all([1, 2, 3].map((n) => producer.send({ value: Buffer.from(String(n)) })));
    await untilLeft();
    orders.resume();
    await expect.poll(() => seen, SOON).toHaveLength(4);
    await longPause();
    orders.resume();
    await expect.poll(() => seen.length, SOON).toBeGreaterThan(4);
    expect(seen).toEqual([1, 2, 1, 2, 3]);
  });

  behaviour("keeps the events of a topic that its pattern finds during the pause", async (context) => {
    const { topic, admin } = context;
    const seen: number[] = [];
    const options = { consumer: { patternAutoDiscoveryPeriodMs: 1000 } };
    const { orders } = await startOrders(context, options, (value) => seen.push(value), new RegExp(`${topic}-.*`));
    orders.pause();
    await longPause();
    await admin.topics.createNonPartitionedTopic(`${topic}-new`);
    await expect.poll(() => admin.topics.getSubscriptions(`${topic}-new`), SOON).toEqual(["service"]);
    await firstValueFrom(connectNestClient(context).emit(`${topic}-new`, 1));
    expect(seen).toEqual([]);
    orders.resume();
    await expect.poll(() => seen, SOON).toEqual([1]);
  });

  for (const ordering of ["key", "topic"] as const) {
    behaviour(`hands over in order in the middle of a backlog (ordering ${ordering})`, async (context) => {
      const { topic, admin } = context;
      await admin.topics.createPartitionedTopic(topic, 2);
      const seen: number[] = [];
      const first = await startOrders(context, { ordering }, (value, _, own) => {
        if (seen.push(value) === 10) own.pause();
      });
      const caller = connectNestClient(context);
      const values = Array.from({ length: 40 }, (_, n) => n);
      for (const n of values) await firstValueFrom(caller.emit(topic, new PulsarRecord(n, { key: `k${n % 4}` })));
      await expect.poll(() => first.orders.state, SOON).toBe("paused");
      await startOrders(context, { ordering }, (value) => seen.push(value));
      await first.untilLeft();
      await expect.poll(() => seen.length, SOON).toBeGreaterThanOrEqual(40);
      const byKey = (all: number[]) => [0, 1, 2, 3].map((key) => all.filter((n) => n % 4 === key));
      expect(byKey(seen)).toEqual(byKey(values));
    });
  }
});

onEachBroker("a Nest handler with a rate limit", (behaviour) => {
  behaviour("does not spend it on expired requests", async (context) => {
    const { topic } = context;
    const handlers = { "Squares.square": { maxMessagesPerSecond: 1, autoStart: false } };
    const { server } = await startNestService(context, [squaresController(topic)], { handlers });
    const impatient = connectNestClient(context, { requestTimeoutMs: 1000 });
    await Promise.allSettled(Array.from({ length: 30 }, (_, n) => firstValueFrom(impatient.send(topic, n))));
    await expect.poll(() => backlogOf(context, topic, "service"), SOON).toBeGreaterThan(0);
    await server.handlers.get("Squares.square").start();
    expect(await firstValueFrom(connectNestClient(context, { requestTimeoutMs: 10_000 }).send(topic, 3))).toBe(9);
  });
});
