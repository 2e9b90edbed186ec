// @module-tag long
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { EmbeddedBroker } from "@pulsewire/broker";
import { systemClock } from "@pulsewire/protocol/internal";
import { firstValueFrom } from "rxjs";
import { describe, expect, it, type TestContext, vi } from "vitest";
import { PulsarEvent, PulsarRequest, PulsarServer, type PulsarServerOptions } from "../src/index.ts";
import { holdPrefetch } from "../src/server/startup.ts";
import { createProxy } from "./support.ts";

/** Well below the operation timeout, which also ends the hold. */
const WAIT = { timeout: 10_000 };

/** Creates an application with one event in the backlog of `orders`, and with `reports` unavailable. */
async function create(test: TestContext, options: Partial<PulsarServerOptions>, hookSendsRequest = false) {
  const broker = await EmbeddedBroker.start();
  const client = { serviceUrl: broker.serviceUrl };
  test.onTestFinished(() => broker.close());
  const proxy = createProxy(test, { client });
  const log: unknown[] = [];
  @Controller()
  class Shop {
    async onModuleInit(): Promise<void> {
      if (hookSendsRequest) log.push(await firstValueFrom(proxy.send("prices", 1)));
    }

    @PulsarEvent("orders", { subscriptionInitialPosition: "Earliest" })
    order(): void {
      log.push("order");
    }

    @PulsarRequest("prices")
    price(): string {
      return "price";
    }

    @PulsarEvent("non-persistent://public/default/ticks")
    tick(): void {}

    @PulsarEvent("reports")
    report(): void {}
  }
  @Module({ controllers: [Shop] })
  class AppModule {}
  await firstValueFrom(proxy.emit("orders", 1));
  broker.faults.incoming("SUBSCRIBE", { topic: "reports", times: Infinity }).refuse("ServiceNotReady");
  const app = await NestFactory.create(AppModule, { logger: false, abortOnError: false });
  test.onTestFinished(() => app.close());
  const server = new PulsarServer({ client, subscription: "s", startup: "background", ...options });
  app.connectMicroservice({ strategy: server });
  return { app, server, log };
}

describe("while one topic is unavailable", { timeout: 20_000 }, () => {
  it.for([
    ["background", true],
    ["background", false],
    ["retry", false],
  ] as const)("runs the other handlers (startup: %s, autoStart: %s)", async ([startup, autoStart], test) => {
    const { app, log } = await create(test, { startup, handlers: { "Shop.report": { autoStart } } });
    await app.init();
    app.startAllMicroservices().catch(() => {});
    await expect.poll(() => log, WAIT).toEqual(["order"]);
  });

  it("answers a start hook's request", async (test) => {
    const { app, log } = await create(test, { handlers: { "Shop.report": { autoStart: false } } }, true);
    await app.startAllMicroservices();
    app.init().catch(() => {});
    await expect.poll(() => log, { timeout: 2500 }).toEqual(["price", "order"]);
  });

  it("does not hold back a non-persistent topic's handler", async (test) => {
    const { app, server, log } = await create(test, {});
    await app.init();
    app.startAllMicroservices().catch(() => {});
    const stateOf = (name: string): string => server.handlers.get(`Shop.${name}`).state;
    await expect.poll(() => [stateOf("tick"), stateOf("order"), log], WAIT).toEqual(["running", "waiting", []]);
  });
});

it.for(["close", "subscribe"])("uses a timer that neither keeps the process nor outlives a %s", async (end, test) => {
  const set = vi.spyOn(systemClock, "setTimeout");
  const clear = vi.spyOn(systemClock, "clearTimeout");
  test.onTestFinished(() => void vi.restoreAllMocks());
  const stopping = new AbortController();
  holdPrefetch([], end === "close" ? new Promise(() => {}) : Promise.resolve(), stopping.signal);
  const timer: unknown = set.mock.results[0]?.value;
  expect(set.mock.calls[0]?.[2]).toBeFalsy();
  if (end === "close") stopping.abort();
  await expect.poll(() => clear.mock.calls.some(([each]) => each === timer)).toBe(true);
});
