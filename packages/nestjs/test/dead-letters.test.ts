import { Controller, type INestMicroservice, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Ctx, Payload } from "@nestjs/microservices";
import { afterAll, beforeAll, expect, it } from "vitest";
import {
  type PulsarContext,
  PulsarEvent,
  type PulsarHandlerOptions,
  PulsarModule,
  PulsarRecord,
  PulsarServer,
  type PulsarServerOptions,
} from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });
const shortBackoff = { minDelayMs: 100, maxDelayMs: 100 };

interface FailingService {
  readonly app: INestMicroservice;
  readonly server: PulsarServer;
  /** Payloads received by the handler. */
  readonly calls: readonly unknown[];
}

/** A service whose handler always fails. */
async function startFailing(
  topic: string,
  options: PulsarHandlerOptions,
  serverOptions: Partial<PulsarServerOptions> = {},
): Promise<FailingService> {
  const calls: unknown[] = [];

  @Controller()
  class Orders {
    @PulsarEvent(topic, options)
    store(@Payload() value: unknown): void {
      calls.push(value);
      throw new Error("the database is away");
    }
  }
  @Module({ imports: [PulsarModule.forRoot({ client: pulsar.client })], controllers: [Orders] })
  class AppModule {}
  const server = new PulsarServer({ client: pulsar.client, subscription: "s", ...serverOptions });
  const app = await NestFactory.createMicroservice(AppModule, { strategy: server, logger: false });
  await app.listen();
  return { app, server, calls };
}

it("redelivers a message until its dead letter is stored", async () => {
  const { app, server } = await startFailing("orders", { retry: { ...shortBackoff, maxAttempts: 1 } });
  const refusal = pulsar.broker.faults.incoming("PRODUCER", { topic: "orders-s-DLQ" }).refuse("AuthorizationError");
  const exhausted = new Promise((resolve) => server.on("exhausted", resolve));
  await pulsar.emit("orders", 7);
  expect(await exhausted).toMatchObject({ reason: "the database is away" });
  expect(await pulsar.deadLetters("orders", "s")).toEqual([]);
  refusal.remove();
  await pulsar.waitUntilHandled("orders");
  expect((await pulsar.deadLetters("orders", "s")).map(({ text }) => text)).toEqual(["7"]);
  await app.close();
});

it("discards a message after its last attempt with onExhausted: ack", async () => {
  const retry = { ...shortBackoff, maxAttempts: 2, onExhausted: "ack" } as const;
  const { app, calls } = await startFailing("metrics", { deadLetter: false, retry });
  await pulsar.emit("metrics", 1);
  await pulsar.waitUntilHandled("metrics");
  expect(calls).toEqual([1, 1]);
  await app.close();
});

it("dead-letters unhandled messages, or discards them with unhandled: ack", async () => {
  const filter = { property: "type", equals: "created" };
  const paid = new PulsarRecord(1, { properties: { type: "paid" } });
  const strict = await startFailing("events", { filter });
  const lenient = await startFailing("noise", { filter, unhandled: "ack" });
  for (const topic of ["events", "noise"]) {
    await pulsar.emit(topic, paid);
    await pulsar.waitUntilHandled(topic);
  }
  const deadLetters = await pulsar.deadLetters("events", "s");
  expect(deadLetters.map(({ properties }) => properties["pw-reason"])).toEqual(["no handler matches this message"]);
  expect(await pulsar.deadLetters("noise", "s")).toEqual([]);
  expect([...strict.calls, ...lenient.calls]).toEqual([]);
  await strict.app.close();
  await lenient.app.close();
});

it("leaves messages to other instances with unhandled: nack until attempts run out", async () => {
  const retry = { ...shortBackoff, maxAttempts: 1000 };
  const of = (type: string) => ({ filter: { property: "type", equals: type }, unhandled: "nack" }) as const;
  const old = await startFailing("changes", { ...of("created"), retry });
  const refused = new Promise((resolve) => old.server.on("failed", resolve));
  await pulsar.emit("changes", new PulsarRecord(1, { properties: { type: "paid" } }));
  expect(await refused).toMatchObject({ reason: "no handler matches this message", attempt: 1 });
  await old.app.close();

  const next = await startFailing("changes", { ...of("paid"), retry: { ...shortBackoff, maxAttempts: 1 } });
  await pulsar.waitUntilHandled("changes");
  expect([old.calls, next.calls]).toEqual([[], [1]]);
  await pulsar.emit("changes", new PulsarRecord(2, { properties: { type: "refunded" } }));
  await pulsar.waitUntilHandled("changes");
  const reasons = (await pulsar.deadLetters("changes", "s")).map(({ properties }) => properties["pw-reason"]);
  expect(reasons).toEqual(["the database is away", "no handler matches this message"]);
  await next.app.close();
});

it("merges a handler's retry and deadLetter options with the server's", async () => {
  const serverOptions = { retry: { maxAttempts: 2 }, deadLetter: { topic: "unpaid" } };
  const { app, calls } = await startFailing(
    "bills",
    { retry: shortBackoff, deadLetter: { topic: undefined } },
    serverOptions,
  );
  await pulsar.emit("bills", 7);
  await pulsar.waitUntilHandled("bills");
  expect(calls).toEqual([7, 7]);
  expect((await pulsar.broker.topics.get("unpaid").messages()).map(({ text }) => text)).toEqual(["7"]);
  await app.close();
});

it("settles from the handler's outcome when explicit settlement fails", async () => {
  let calls = 0;

  @Controller()
  class Orders {
    @PulsarEvent("returns", { retry: { ...shortBackoff, mode: "nack", maxAttempts: 2 } })
    async store(@Ctx() context: PulsarContext): Promise<void> {
      calls += 1;
      // Rejects because the retry mode is not retryTopic.
      await context.retryLater(100);
    }
  }
  @Module({ imports: [PulsarModule.forRoot({ client: pulsar.client })], controllers: [Orders] })
  class AppModule {}
  const strategy = new PulsarServer({ client: pulsar.client, subscription: "s" });
  const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
  await app.listen();
  await pulsar.emit("returns", 7);
  await pulsar.waitUntilHandled("returns");
  expect(calls).toBe(2);
  expect((await pulsar.deadLetters("returns", "s")).map(({ text }) => text)).toEqual(["7"]);
  await app.close();
});

it("falls back to a nack when publishing to the retry topic fails", async () => {
  const producers = { topic: "parcels-s-RETRY", times: Number.POSITIVE_INFINITY };
  const refusal = pulsar.broker.faults.incoming("PRODUCER", producers).refuse("AuthorizationError");
  const { app, calls } = await startFailing("parcels", {
    retry: { ...shortBackoff, mode: "retryTopic", maxAttempts: 3 },
  });
  await pulsar.emit("parcels", 7);
  await pulsar.waitUntilHandled("parcels");
  expect(calls).toEqual([7, 7, 7]);
  refusal.remove();
  await app.close();
});

it("finds the retries and dead letters of a handler that consumes one partition", async () => {
  pulsar.broker.createPartitionedTopic("halves", 2);
  const retry = { ...shortBackoff, maxAttempts: 2, mode: "retryTopic" } as const;
  const { app } = await startFailing("halves-partition-1", { retry });
  await pulsar.emit("halves-partition-1", 7);
  await pulsar.waitUntilHandled("halves-partition-1");
  expect((await pulsar.deadLetters("halves-partition-1", "s")).map(({ text }) => text)).toEqual(["7"]);
  await app.close();
});
