import { BadRequestException, Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { EventPattern, Payload } from "@nestjs/microservices";
import { afterAll, beforeAll, expect, it } from "vitest";
import { PulsarEvent, PulsarHealthIndicator, PulsarModule, PulsarServer } from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const us = usePulsar({ beforeAll, afterAll });
const eu = usePulsar({ beforeAll, afterAll });
const EUROPE = Symbol.for("europe");

it("routes two clusters to their own handlers in a hybrid application and records failure reasons", async () => {
  const seen: string[] = [];

  @Controller()
  class Orders {
    @PulsarEvent("orders")
    american(@Payload() order: number): void {
      seen.push(`us ${order}`);
    }

    @EventPattern("orders", EUROPE)
    european(@Payload() order: number): void {
      seen.push(`eu ${order}`);
      throw new BadRequestException("no VAT number");
    }

    @EventPattern("returns")
    both(@Payload() order: number): void {
      seen.push(`returned ${order}`);
    }
  }
  const imports = [
    PulsarModule.forRoot({ client: us.client }),
    PulsarModule.forRoot({ client: eu.client, connection: "eu" }),
  ];
  @Module({ imports, controllers: [Orders] })
  class AppModule {}

  const app = await NestFactory.create(AppModule, { logger: false });
  const american = new PulsarServer({ client: us.client, subscription: "s" });
  const european = new PulsarServer({ client: eu.client, subscription: "s", transportId: EUROPE });
  for (const strategy of [american, european]) app.connectMicroservice({ strategy }, { inheritAppConfig: true });
  await app.startAllMicroservices();
  for (const [index, cluster] of [us, eu].entries()) {
    await cluster.emit("orders", index);
    await cluster.waitUntilHandled("orders");
    await cluster.emit("returns", index);
    await cluster.waitUntilHandled("returns");
  }
  expect(seen).toEqual(["us 0", "returned 0", "eu 1", "returned 1"]);
  const reasons = (await eu.deadLetters("orders", "s")).map(({ properties }) => properties["pw-reason"]);
  expect(reasons).toEqual(["no VAT number"]);
  expect(await app.get(PulsarHealthIndicator).isHealthy("eu", { connection: "eu" })).toEqual({ eu: { status: "up" } });
  await app.close();
});
