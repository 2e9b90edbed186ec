import { Controller, Injectable, Logger, Module, type ModuleMetadata, Scope, type Type } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { EventPattern, MessagePattern, Transport } from "@nestjs/microservices";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import {
  PulsarClientProxy,
  PulsarEvent,
  PulsarHealthIndicator,
  PulsarModule,
  PulsarRequest,
  PulsarServer,
  type PulsarServerOptions,
} from "../src/index.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

function collectWarnings() {
  const warnings: string[] = [];
  const logger = { log() {}, error() {}, warn: (line: unknown) => void warnings.push(String(line)) };
  Logger.overrideLogger(logger);
  onTestFinished(() => Logger.overrideLogger(false));
  return { warnings, logger };
}

async function warningsOf(metadata: ModuleMetadata, transportId?: symbol): Promise<string[]> {
  const client = { serviceUrl: pulsar.serviceUrl };
  @Module({ ...metadata, imports: [PulsarModule.forRoot({ client })] })
  class AppModule {}
  const { warnings, logger } = collectWarnings();
  const app = await NestFactory.create(AppModule, { logger });
  app.connectMicroservice({ strategy: new PulsarServer({ client, subscription: "s", transportId }) });
  await app.startAllMicroservices();
  await app.get(PulsarHealthIndicator).isReady();
  await app.close();
  return warnings.filter((line) => !line.startsWith("the server has no handlers"));
}

it("warns of each handler on a provider", async () => {
  @Injectable()
  class Billing {
    @PulsarEvent("a") a(): void {}
    @PulsarRequest("b") b(): void {}
    @EventPattern("c") c(_: unknown): void {}
    @MessagePattern("d") d(): void {}
    @EventPattern("e", Transport.TCP) e(_: unknown): void {}
  }
  @Injectable({ scope: Scope.REQUEST })
  class Audit {
    @PulsarEvent("f") f(): void {}
  }
  const warnings = await warningsOf({ providers: [Billing, Audit] });
  expect(warnings.map((line) => line.split(":")[0])).toEqual([
    "Billing.a",
    "Billing.b",
    "Billing.c",
    "Billing.d",
    "Audit.f",
  ]);
  expect(warnings[0]).toContain("because Billing is a provider; move the method to a class with @Controller()");
});

it("accepts a controller that is also a provider, and providers of any shape", async () => {
  @Controller()
  class Orders {
    @PulsarEvent(pulsar.topic()) store(): void {}
  }
  class Lazy {
    get value(): never {
      throw new Error("not available yet");
    }
  }
  const values = [null, 1, "text", Object.create(null), new Map(), () => {}];
  const providers = [Orders, Lazy, ...values.map((useValue) => ({ provide: Symbol("value"), useValue }))];
  expect(await warningsOf({ controllers: [Orders], providers })).toEqual([]);
});

it("warns of decorators and options that have no effect", async () => {
  @Controller()
  class Orders {
    @PulsarEvent(pulsar.topic()) @PulsarEvent("lost") first(): void {}
    @EventPattern(pulsar.topic()) @PulsarEvent("lost") second(_: unknown): void {}
    @PulsarEvent(pulsar.topic(), { ordering: "key", consumer: { ackTimeoutMs: 1000 } }) sort(): void {}
    @PulsarRequest(pulsar.topic(), { ackMode: "manual" }) quote(): void {}
    @PulsarEvent(pulsar.topic(), { ackMode: "manual", nonRetriable: [TypeError] }) store(): void {}
  }
  expect(await warningsOf({ controllers: [Orders] })).toEqual(
    [
      "ignores consumer.ackTimeoutMs",
      "has no effect on requests",
      "nonRetriable has no effect",
      "Orders.first: only the top handler decorator counts",
      "Orders.second: only the top handler decorator counts",
    ].map((text) => expect.stringContaining(text)),
  );
});

it("warns of a predicate in nonRetriable", async () => {
  @Controller()
  class Orders {
    @PulsarEvent(pulsar.topic(), { nonRetriable: [(() => true) as never] }) store(): void {}
  }
  expect(await warningsOf({ controllers: [Orders] })).toEqual([
    expect.stringContaining("nonRetriable[0], but never calls it"),
  ]);
});

it("warns of @PulsarEvent if the only server has its own transportId", async () => {
  @Controller()
  class Orders {
    @PulsarEvent("orders") store(): void {}
  }
  expect(await warningsOf({ controllers: [Orders] }, Symbol("eu"))).toEqual([
    expect.stringContaining("Orders.store: gets no messages, because the server has its own transportId"),
  ]);
});

/** Starts an application whose two modules list these controllers. */
async function startModules(first: Type[], second: Type[], ...servers: Partial<PulsarServerOptions>[]) {
  @Module({ controllers: first })
  class First {}
  @Module({ controllers: second })
  class Second {}
  @Module({ imports: [First, Second] })
  class AppModule {}
  const { warnings, logger } = collectWarnings();
  const app = await NestFactory.create(AppModule, { logger });
  onTestFinished(() => app.close());
  for (const options of servers) {
    const client = { serviceUrl: pulsar.serviceUrl };
    app.connectMicroservice({ strategy: new PulsarServer({ client, subscription: "s", ...options }) });
  }
  await app.init();
  return { warnings, started: app.startAllMicroservices() };
}

it.each(["DEFAULT", "REQUEST"] as const)(
  "warns of a controller in two modules, and keeps both (%s scope)",
  async (scope) => {
    const topic = pulsar.topic();
    let calls = 0;
    @Controller({ scope: Scope[scope] })
    class Billing {
      @PulsarEvent([topic, pulsar.topic()]) bill(): void {
        calls += 1;
      }
      @EventPattern(pulsar.topic()) audit(_: unknown): void {}
      @PulsarEvent(pulsar.topic(), { enabled: false }) disabled(): void {}
      @PulsarEvent("replaced") configured(): void {}
    }
    const handlers = { "Billing.configured": { topics: [pulsar.topic(), pulsar.topic()] } };
    const { warnings, started } = await startModules([Billing], [Billing], { handlers });
    await started;
    expect(warnings).toEqual(
      ["bill", "audit"].map((method) =>
        expect.stringContaining(
          `Billing.${method}: runs 2 times for each event, because 2 modules list Billing in their controllers; list it in one module`,
        ),
      ),
    );
    const proxy = new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl } });
    onTestFinished(() => proxy.close());
    proxy.emit(topic, 1);
    await expect.poll(() => calls, { timeout: 30_000 }).toBe(2);
  },
);

it("explains why a request handler that two modules list fails the start", async () => {
  @Controller()
  class Prices {
    @PulsarRequest(pulsar.topic()) quote(): void {}
  }
  const { warnings, started } = await startModules([Prices], [Prices], {});
  await expect(started).rejects.toThrow("used on only one handler");
  expect(warnings).toEqual([
    expect.stringContaining("Prices.quote: keeps the server from starting, because 2 modules"),
  ]);
});

it("accepts different handlers for one event, inherited handlers and two servers", async () => {
  const topic = pulsar.topic();
  const createController = (): Type => {
    @Controller({ scope: Scope.REQUEST })
    class Orders {
      @PulsarEvent([topic, pulsar.topic()]) store(): void {}
      @EventPattern(topic) audit(_: unknown): void {}
    }
    return Orders;
  };
  const Orders = createController();
  @Controller()
  class Returns extends Orders {}
  const { warnings, started } = await startModules([Orders], [Returns, createController()], {}, { subscription: "t" });
  await started;
  expect(warnings).toEqual([]);
});

it("warns of replySubscription without replyTopic", async () => {
  const { warnings } = collectWarnings();
  await new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl }, replySubscription: "shop" }).close();
  expect(warnings).toEqual([expect.stringContaining("replySubscription has no effect without replyTopic")]);
});
