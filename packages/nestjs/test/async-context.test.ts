// @module-tag quick
import { AsyncLocalStorage } from "node:async_hooks";
import { Controller, Module, UseGuards } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload } from "@nestjs/microservices";
import { afterAll, beforeAll, expect, it } from "vitest";
import {
  PulsarDeadLetterException,
  PulsarEvent,
  type PulsarHandlerOptions,
  PulsarRecord,
  PulsarRequest,
  PulsarRetriableException,
  PulsarServer,
} from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });
let topics = 0;

it.for<[string, PulsarHandlerOptions]>([
  ["inline retries", { retry: { mode: "inline" } }],
  ["redeliveries", { retry: { mode: "nack" } }],
  ["a retry topic", { retry: { mode: "retryTopic" } }],
  ["key ordering", { ordering: "key" }],
  ["topic ordering", { ordering: "topic" }],
  ["batches", { batch: { maxMessages: 2, maxWaitMs: 20 }, retry: { mode: "inline" } }],
  ["transactions", { transactional: true, retry: { mode: "inline" } }],
])("starts each call without the async context of another, with %s", async ([, options], test) => {
  const topic = `visits-${topics++}`;
  const user = new AsyncLocalStorage<string>();
  test.onTestFinished(() => user.disable());
  const inherited: (string | undefined)[] = [];
  const own: (string | undefined)[] = [];
  const failed = new Set<string>();
  const guard = {
    canActivate(): boolean {
      inherited.push(user.getStore());
      user.enterWith("guard");
      return true;
    },
  };
  const visit = async (handler: string, data: number | number[]): Promise<void> => {
    own.push(user.getStore());
    user.enterWith("handler");
    await Promise.resolve();
    user.enterWith("handler, later");
    const key = `${handler} ${String(data)}`;
    if (failed.has(key)) return;
    failed.add(key);
    throw Array.isArray(data) && data.length > 1
      ? new PulsarDeadLetterException("split")
      : new PulsarRetriableException("again");
  };
  const { batch: _, transactional, ...shared } = options;

  @Controller()
  @UseGuards(guard)
  class Visits {
    @PulsarEvent(topic, options)
    first(@Payload() data: number): Promise<void> {
      return visit("first", data);
    }

    @PulsarEvent(topic, transactional ? { ...options, subscription: "other" } : options)
    second(@Payload() data: number): Promise<void> {
      return visit("second", data);
    }

    @PulsarRequest(topic, shared)
    request(@Payload() data: number): Promise<void> {
      return visit("request", data);
    }
  }
  @Module({ controllers: [Visits] })
  class AppModule {}

  const strategy = new PulsarServer({
    client: pulsar.client,
    subscription: "s",
    unhandled: "ack",
    retry: { minDelayMs: 1 },
  });
  const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
  await user.run("bootstrap", () => app.listen());
  const records = [1, 2, 3].map((value) => new PulsarRecord(value, { key: "k" }));
  await Promise.all(records.flatMap((record) => [pulsar.emit(topic, record), pulsar.send(topic, record)]));
  await pulsar.waitUntilHandled(topic);
  await app.close();
  expect(inherited.length).toBeGreaterThanOrEqual(18);
  expect([new Set(inherited), new Set(own)]).toEqual([new Set([undefined]), new Set(["guard"])]);
});
