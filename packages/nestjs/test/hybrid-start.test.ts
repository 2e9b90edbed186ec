import { channel } from "node:diagnostics_channel";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Test } from "@nestjs/testing";
import { afterAll, beforeAll, expect, it, type TestContext } from "vitest";
import { PulsarEvent, PulsarServer, type PulsarServerOptions } from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

/** Creates an application without PulsarModule, with one event in its backlog. */
async function create(test: TestContext, hooks: object, options: Partial<PulsarServerOptions> = {}, defer = false) {
  const topic = `orders${test.task.id}`;
  const log: string[] = [];
  @Controller()
  class Orders {
    @PulsarEvent(topic, { subscriptionInitialPosition: "Earliest" })
    store(): void {
      log.push("handled");
    }
  }
  @Module({ controllers: [Orders], providers: [{ provide: "HOOKS", useValue: hooks }] })
  class AppModule {}
  await pulsar.emit(topic, 1);
  const app = await NestFactory.create(AppModule, { logger: false, abortOnError: false });
  test.onTestFinished(() => app.close());
  const server = new PulsarServer({ client: pulsar.client, subscription: "s", ...options });
  app.connectMicroservice({ strategy: server }, { deferInitialization: defer });
  return { app, server, log, handled: () => pulsar.waitUntilHandled(topic) };
}

it.for(["transport first", "init first", "deferred"])("runs handlers after the hooks: %s", async (order, test) => {
  const hook = (name: string) => async () => {
    await pulsar.emit("unrelated", name);
    log.push(name);
  };
  const hooks = { onModuleInit: hook("init"), onApplicationBootstrap: hook("bootstrap") };
  const { app, log, handled } = await create(test, hooks, {}, order === "deferred");
  if (order === "init first") await app.init();
  await app.startAllMicroservices();
  await app.init();
  await handled();
  expect(log.slice(0, 2)).toEqual(["init", "bootstrap"]);
  expect(log).toContain("handled");
});

it("runs no handler after onModuleInit fails, and still closes", async (test) => {
  const { app, server, log } = await create(test, { onModuleInit: () => Promise.reject(new Error("no database")) });
  await app.startAllMicroservices();
  await expect(app.init()).rejects.toThrow("no database");
  expect(server.handlers.get("Orders.store").state).toBe("waiting");
  await app.close();
  expect(log).toEqual([]);
});

it("closes while onModuleInit runs, without handling anything", async (test) => {
  const { app, log } = await create(test, { onModuleInit: (): Promise<void> => app.close() });
  await app.startAllMicroservices();
  await app.init();
  await pulsar.emit("unrelated", 1);
  expect(log).toEqual([]);
});

it("runs handlers if the program never calls init()", { timeout: 15_000 }, async (test) => {
  const { app, log, handled } = await create(test, { onModuleInit: () => {} });
  await app.startAllMicroservices();
  await handled();
  expect(log).toEqual(["handled"]);
});

it("lists the handlers' names when the configuration has an unknown one", async (test) => {
  const { app, server } = await create(test, {}, { handlers: { "Orders.stor": { concurrency: 1 } } });
  await expect(app.startAllMicroservices()).rejects.toThrow(/"Orders\.store".*"Orders\.stor"/u);
  expect(() => server.handlers.get("other")).toThrow('"Orders.store"');
});

it("rejects switching off only one of the handlers that share a consumer", async () => {
  const server = new PulsarServer({ client: pulsar.client, subscription: "s", handlers: { a: { enabled: false } } });
  for (const name of ["a", "b"]) server.addHandler("shared", async () => {}, true, { name });
  expect(String(await new Promise((resolve) => server.listen(resolve)))).toContain("its own subscription");
});

it("waits for the hooks in an application from a testing module", async (test) => {
  const topic = `orders${test.task.id}`;
  const states: string[] = [];
  const server = new PulsarServer({ client: pulsar.client, subscription: "s" });
  server.addHandler(topic, async () => {}, true, { name: "orders" });
  const record = (): void => void states.push(server.handlers.get("orders").state);
  const providers = [{ provide: "HOOKS", useValue: { onModuleInit: record } }];
  const app = (await Test.createTestingModule({ providers }).compile()).createNestApplication({ logger: false });
  test.onTestFinished(() => app.close());
  app.connectMicroservice({ strategy: server });
  await app.startAllMicroservices();
  await app.init();
  record();
  expect(states).toEqual(["waiting", "running"]);
});

it("leaves the start of an application without a PulsarServer alone", async (test) => {
  let isWatched: boolean | undefined;
  const onModuleInit = (): void => {
    isWatched = channel(Symbol.for("pulsewire.nestjs.outgoing")).hasSubscribers;
  };
  const providers = [{ provide: "HOOKS", useValue: { onModuleInit } }];
  const app = (await Test.createTestingModule({ providers }).compile()).createNestApplication({ logger: false });
  test.onTestFinished(() => app.close());
  await app.init();
  expect(isWatched).toBe(false);
});

it("reports a late start that keeps retrying as reconnecting", async (test) => {
  const handlers = { "Orders.store": { autoStart: false } };
  const client = { serviceUrl: pulsar.broker.serviceUrl, operationTimeoutMs: 1000 };
  const { app, server } = await create(test, {}, { client, startup: "retry", handlers });
  await app.startAllMicroservices();
  const topic = `orders${test.task.id}`;
  pulsar.broker.faults.incoming("SUBSCRIBE", { topic, times: 1000 }).refuse("ServiceNotReady");
  const starting = server.handlers.get("Orders.store").start();
  starting.catch(() => {});
  await expect.poll(() => server.consumers, { timeout: 4000 }).toMatchObject([{ state: "reconnecting" }]);
  await app.close();
  await expect(starting).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
});
