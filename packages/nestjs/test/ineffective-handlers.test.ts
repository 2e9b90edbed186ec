import { Controller, Injectable, Logger, Module, type ModuleMetadata, Scope } from "@nestjs/common";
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

it("warns of replySubscription without replyTopic", async () => {
  const { warnings } = collectWarnings();
  await new PulsarClientProxy({ client: { serviceUrl: pulsar.serviceUrl }, replySubscription: "shop" }).close();
  expect(warnings).toEqual([expect.stringContaining("replySubscription has no effect without replyTopic")]);
});
