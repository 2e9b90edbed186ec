import { Controller, Module, type ModuleMetadata } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Ctx, Payload } from "@nestjs/microservices";
import {
  type PulsarContext,
  PulsarEvent,
  type PulsarHandlerOptions,
  PulsarHandlers,
  PulsarHealthIndicator,
  PulsarModule,
  PulsarRecord,
  PulsarRequest,
  PulsarServer,
} from "@pulsewire/nestjs";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import { backlogOf } from "../../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, squaresController, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const SOON = { timeout: 20_000 };

/** Returns a controller with the handler `orders`, and what it has handled. */
function recorder(topic: string | RegExp | string[], options: PulsarHandlerOptions = {}) {
  const seen: unknown[] = [];
  const attempts = new Set<number>();
  @Controller()
  class Orders {
    @PulsarEvent(topic, { name: "orders", ...options })
    handle(@Payload() value: unknown, @Ctx() context: PulsarContext): void {
      seen.push(value);
      attempts.add(context.getAttempt());
    }
  }
  return { Orders, seen, attempts };
}

async function createHybrid(context: BehaviourContext<BehaviourBroker>, metadata: ModuleMetadata) {
  const client = { serviceUrl: context.broker.serviceUrl };
  @Module({ imports: [PulsarModule.forRoot({ client })], ...metadata })
  class AppModule {}
  const app = await NestFactory.create(AppModule, { logger: false });
  context.onEnd(() => app.close());
  const server = new PulsarServer({ client, subscription: "service" });
  app.connectMicroservice({ strategy: server });
  const health = app.get(PulsarHealthIndicator);
  return { app, server, readiness: async () => (await health.isHealthy())["pulsar"]?.status };
}

onEachBroker("a hybrid Nest application", (behaviour) => {
  behaviour("runs handlers and is ready only between its start hooks and its shutdown", async (context) => {
    const { topic } = context;
    const { Orders, seen } = recorder(topic);
    const caller = connectNestClient(context);
    const log: unknown[] = [];
    const hooks = {
      async onModuleInit(): Promise<void> {
        await firstValueFrom(caller.emit(topic, "from the hook"));
        log.push(await firstValueFrom(caller.send(`${topic}-squares`, 3)), await readiness(), [...seen]);
      },
      onModuleDestroy: async () => log.push(await readiness()),
    };
    const controllers = [Orders, squaresController(`${topic}-squares`)];
    const providers = [{ provide: "HOOKS", useValue: hooks }];
    const { app, readiness } = await createHybrid(context, { controllers, providers });
    expect(await readiness()).toBe("down");
    await app.startAllMicroservices();
    await firstValueFrom(caller.emit(topic, "early"));
    await app.init();
    expect(await readiness()).toBe("up");
    await expect.poll(() => seen, SOON).toEqual(["early", "from the hook"]);
    await app.close();
    expect(log).toEqual([9, "down", [], "down"]);
  });
});

onEachBroker("a named Nest handler", (behaviour) => {
  behaviour("takes its topics and options from configuration", async (context) => {
    const { topic } = context;
    const { Orders, seen } = recorder([`${topic}-a`, `${topic}-b`], { subscription: "decorator" });
    const handlers = { orders: { topics: topic, subscription: "configured" } };
    const { server } = await startNestService(context, [Orders], { handlers });
    expect(server.consumers).toEqual([{ topic, subscription: "configured", state: "ready" }]);
    await firstValueFrom(connectNestClient(context).emit(topic, 1));
    await expect.poll(() => backlogOf(context, topic, "configured"), SOON).toBe(0);
    expect(seen).toEqual([1]);
  });

  for (const ordering of ["none", "key", "topic"] as const) {
    behaviour(`leaves its messages to other instances while paused (ordering ${ordering})`, async (context) => {
      const { topic } = context;
      const [first, second] = [recorder(topic, { ordering }), recorder(topic, { ordering })];
      const { app, server, readiness } = await createHybrid(context, { controllers: [first.Orders] });
      await app.startAllMicroservices();
      const orders = app.get(PulsarHandlers).get("orders");
      const caller = connectNestClient(context);
      const emit = (n: number) => firstValueFrom(caller.emit(topic, new PulsarRecord(n, { key: "k" })));
      orders.pause();
      for (const n of [1, 2, 3]) await emit(n);
      const other = await startNestService(context, [second.Orders]);
      await expect.poll(() => new Set(second.seen), SOON).toEqual(new Set([1, 2, 3]));
      await expect.poll(() => server.consumers, SOON).toEqual([]);
      expect([first.seen, [...second.attempts], orders.state, await readiness()]).toEqual([[], [1], "paused", "up"]);
      await other.app.close();
      await emit(4);
      orders.resume();
      await expect.poll(() => backlogOf(context, topic, "service"), SOON).toBe(0);
      expect([first.seen, orders.state]).toEqual([[4], "running"]);
    });
  }

  behaviour("starts late without losing events, and retries a failed start", async (context) => {
    const { topic } = context;
    const { Orders, seen } = recorder(topic, { autoStart: false });
    const { app, server } = await startNestService(context, [Orders]);
    const orders = server.handlers.get("orders");
    await firstValueFrom(connectNestClient(context).emit(topic, "before the start"));
    const rival = await context.connect().subscribe({ topic, subscription: "service" });
    await expect(orders.start()).rejects.toMatchObject({ code: "CONSUMER_BUSY" });
    expect([orders.state, server.consumers, seen]).toEqual(["stopped", [], []]);
    await rival.close();
    await orders.start();
    await expect.poll(() => seen, SOON).toEqual(["before the start"]);
    await app.close();
    await expect(orders.start()).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  });

  behaviour("does not subscribe when it is switched off", async (context) => {
    const { topic } = context;
    const { server } = await startNestService(context, [recorder(topic).Orders], {
      handlers: { orders: { enabled: false } },
    });
    const orders = server.handlers.get("orders");
    await expect(orders.start()).rejects.toMatchObject({ code: "NOT_ALLOWED" });
    expect(orders.state).toBe("disabled");
    // An Exclusive consumer is only accepted if there is no other.
    await context.connect().subscribe({ topic, subscription: "service" });
  });

  behaviour("keeps events and requests through a pause of a shared consumer and a shutdown", async (context) => {
    const { topic } = context;
    const { Orders, seen } = recorder(topic);
    @Controller()
    class Echo {
      @PulsarRequest(topic)
      echo(@Payload() value: string): string {
        return value;
      }
    }
    const { app, server } = await startNestService(context, [Orders, Echo]);
    server.handlers.get("orders").pause();
    expect(server.handlers.list().map(({ state }) => state)).toEqual(["paused", "waiting"]);
    const caller = connectNestClient(context);
    const reply = firstValueFrom(caller.send(topic, "request"));
    await firstValueFrom(caller.emit(topic, "event"));
    await expect.poll(() => backlogOf(context, topic, "service"), SOON).toBe(2);
    await app.close();
    expect(seen).toEqual([]);
    await startNestService(context, [Orders, Echo]);
    expect(await reply).toBe("request");
    await expect.poll(() => seen, SOON).toEqual(["event"]);
  });

  behaviour("has one rate limit for all its topics", async (context) => {
    const topics = [context.topic, `${context.topic}-b`];
    const { Orders, seen } = recorder(topics, { maxMessagesPerSecond: 20, autoStart: false });
    const { server } = await startNestService(context, [Orders]);
    const caller = connectNestClient(context);
    for (const topic of topics) await firstValueFrom(caller.emitBatch(topic, [1, 2, 3, 4, 5, 6, 7, 8]));
    const startedAtMs = performance.now();
    await server.handlers.get("orders").start();
    await expect.poll(() => seen.length, SOON).toBe(16);
    expect(performance.now() - startedAtMs).toBeGreaterThan(700);
  });

  behaviour("gets the dead letters and retries that its pattern names, unless they were its own", async (context) => {
    const { topic, admin } = context;
    const returned = `${topic}-service-DLQ-other-DLQ`;
    const caller = connectNestClient(context);
    await firstValueFrom(caller.emit(`${topic}-other-DLQ`, "dead letter"));
    await firstValueFrom(caller.emit(`${topic}-other-RETRY`, "retry"));
    await firstValueFrom(caller.emit(returned, "own dead letter"));
    const { Orders, seen } = recorder(new RegExp(`${topic}.*-(DLQ|RETRY)`), {});
    await startNestService(context, [Orders]);
    await expect.poll(() => new Set(seen), SOON).toEqual(new Set(["dead letter", "retry"]));
    expect(await admin.topics.getSubscriptions(returned)).toEqual([]);
  });
});
