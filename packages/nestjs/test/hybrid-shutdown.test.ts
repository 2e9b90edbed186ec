import { setTimeout as sleep } from "node:timers/promises";
import { Controller, Get, Inject, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ClientsModule, Ctx } from "@nestjs/microservices";
import type { PulsarClient } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { firstValueFrom } from "rxjs";
import { afterAll, beforeAll, expect, it, type TestContext, vi } from "vitest";
import {
  getPulsarClientToken,
  PulsarClientProxy,
  type PulsarContext,
  PulsarEvent,
  PulsarHealthIndicator,
  PulsarModule,
  PulsarRecord,
  PulsarRequest,
  PulsarServer,
} from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });
const SOON = { timeout: 10_000 };

/** Starts an application whose route waits for `release`, and then asks the application's own handler. */
async function start(test: TestContext, { lameDuckMs = 0, drainTimeoutMs = 30_000 } = {}) {
  const topic = `price${test.task.id}`;
  const client = { serviceUrl: pulsar.serviceUrl };
  const [arrived, release] = [new Deferred<void>(), new Deferred<void>()];
  const log: string[] = [];
  const held: PulsarContext[] = [];
  @Controller()
  class Shop {
    @Inject("SHOP") readonly proxy!: PulsarClientProxy;

    @Get()
    async route(): Promise<string> {
      arrived.resolve();
      await release.promise;
      return log.includes("destroyed") ? "too late" : firstValueFrom(this.proxy.send(topic, 1));
    }

    @PulsarRequest(topic)
    price(): string {
      log.push("answered");
      return "7";
    }

    @PulsarEvent(`${topic}-clicks`, { ackMode: "manual" })
    collect(@Ctx() context: PulsarContext): void {
      held.push(context);
    }

    async onModuleDestroy(): Promise<void> {
      log.push("destroyed");
      for (const context of held.splice(0)) await context.ack();
    }
  }
  const proxies = ClientsModule.register([{ name: "SHOP", customClass: PulsarClientProxy, options: { client } }]);
  @Module({ imports: [PulsarModule.forRoot({ client, lameDuckMs }), proxies], controllers: [Shop] })
  class AppModule {}
  const app = await NestFactory.create(AppModule, { logger: false, abortOnError: false });
  test.onTestFinished(() => app.close());
  const server = new PulsarServer({ client, subscription: "s", drainTimeoutMs });
  app.connectMicroservice({ strategy: server });
  await app.startAllMicroservices();
  await app.listen(0, "127.0.0.1");
  return { app, server, topic, url: await app.getUrl(), arrived, release, log, held };
}

it("closes consumers and workers at once, and destroys providers after the running HTTP requests", async (test) => {
  const { app, server, topic, url, arrived, release, log } = await start(test);
  const worker = await app
    .get<PulsarClient>(getPulsarClientToken())
    .createWorker({ topic, subscription: "w", handler() {} });
  const onStatus = vi.fn();
  server.status.subscribe(onStatus);
  const responding = fetch(url);
  await arrived.promise;
  const workerClosed = new Promise((resolve) =>
    worker.on("stateChange", ({ state }) => state === "closed" && resolve(state)),
  );
  const closed = app.close();
  await workerClosed;
  await expect.poll(() => server.consumers.map(({ state }) => state), SOON).toEqual(["closed", "closed"]);
  release.resolve();
  const response = await responding;
  expect([await response.text(), response.headers.get("connection")]).toEqual(["7", "close"]);
  await closed;
  expect(log).toEqual(["answered", "destroyed"]);
  expect(onStatus.mock.calls.flat()).toEqual(["connected", "closed"]);
});

it("runs the hooks when an HTTP request takes too long", async (test) => {
  const { app, url, arrived, release, log } = await start(test, { drainTimeoutMs: 20 });
  const responding = fetch(url);
  await arrived.promise;
  const closed = app.close();
  await expect.poll(() => log, SOON).toEqual(["destroyed"]);
  release.resolve();
  expect(await (await responding).text()).toBe("too late");
  await closed;
});

it("serves HTTP for lameDuckMs, while the readiness check fails", { tags: "long", timeout: 20_000 }, async (test) => {
  const { app, server, url, release } = await start(test, { lameDuckMs: 3000 });
  release.resolve();
  const closed = app.close();
  await expect.poll(() => server.consumers[0]?.state, SOON).toBe("closed");
  expect(await app.get(PulsarHealthIndicator).isHealthy()).toMatchObject({ pulsar: { status: "down" } });
  expect(await (await fetch(url)).text()).toBe("7");
  await closed;
});

it("keeps a consumer open for a hook that acknowledges manually", async (test) => {
  const { app, topic, held } = await start(test);
  await pulsar.emit(`${topic}-clicks`, 1);
  await expect.poll(() => held, SOON).toHaveLength(1);
  await app.close();
  await expect(pulsar.waitUntilHandled(`${topic}-clicks`)).resolves.toBeUndefined();
});

it("leaves other callers' requests in the backlog while it answers its own", async (test) => {
  const { app, server, topic, url, arrived, release, log } = await start(test);
  const responding = fetch(url);
  await arrived.promise;
  const closed = app.close();
  await expect.poll(() => server.consumers[0]?.state, SOON).toBe("closed");
  const others = Promise.all([1, 2, 3].map((value) => pulsar.send(topic, value)));
  release.resolve();
  expect(await (await responding).text()).toBe("7");
  await closed;
  expect(log).toEqual(["answered", "destroyed"]);
  await start(test);
  expect(await others).toEqual(["7", "7", "7"]);
});

it("answers its own request behind one that has timed out", { tags: "long" }, async (test) => {
  const { app, server, topic, url, arrived, release } = await start(test);
  const proxy = app.get<PulsarClientProxy>("SHOP");
  await firstValueFrom(proxy.send(topic, 0));
  const responding = fetch(url);
  await arrived.promise;
  const closed = app.close();
  await expect.poll(() => server.consumers[0]?.state, SOON).toBe("closed");
  // The later requests of a burst share batches.
  const ask = (requestTimeoutMs: number) =>
    firstValueFrom(proxy.send(topic, new PulsarRecord(1, { requestTimeoutMs })));
  void Promise.allSettled(Array.from({ length: 40 }, () => ask(50)));
  expect(await ask(20_000)).toBe("7");
  release.resolve();
  await Promise.all([responding, closed]);
});

it("rejects an invalid lameDuckMs", () => {
  expect(() => PulsarModule.forRoot({ client: pulsar.client, lameDuckMs: -1 })).toThrow("lameDuckMs");
});

it.for([true, false])("answers an HTTP request that waits for a worker (hybrid: %s)", async (isHybrid, test) => {
  const topic = `thumbnails${test.task.id}`;
  const client = { serviceUrl: pulsar.serviceUrl };
  const [arrived, handled] = [new Deferred<void>(), new Deferred<void>()];
  const log: string[] = [];
  @Controller()
  class Thumbnails {
    @Get()
    async route(): Promise<string> {
      arrived.resolve();
      await handled.promise;
      return "done";
    }

    onModuleDestroy(): void {
      log.push("destroyed");
    }
  }
  @Module({ imports: [PulsarModule.forRoot({ client })], controllers: [Thumbnails] })
  class AppModule {}
  const app = await NestFactory.create(AppModule, { logger: false, abortOnError: false });
  test.onTestFinished(() => app.close());
  if (isHybrid) app.connectMicroservice({ strategy: new PulsarServer({ client, subscription: "s" }) });
  await app.startAllMicroservices();
  await app.listen(0, "127.0.0.1");
  const handler = async () => {
    handled.resolve();
    await sleep(100);
    log.push("handled");
  };
  const worker = await app
    .get<PulsarClient>(getPulsarClientToken())
    .createWorker({ topic, subscription: "w", handler });
  const responding = fetch(await app.getUrl());
  await arrived.promise;
  const left = new Promise((resolve) => worker.on("stateChange", ({ state }) => state === "closed" && resolve(state)));
  const closed = app.close();
  await left;
  await pulsar.emit(topic, 1);
  expect(await (await responding).text()).toBe("done");
  await closed;
  expect(log).toEqual(["handled", "destroyed"]);
});
