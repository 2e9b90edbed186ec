import "reflect-metadata";
import { Controller, Get, type MiddlewareConsumer, Module, type NestModule, Req } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import type { NestExpressApplication } from "@nestjs/platform-express";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type { Request } from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { PublishResult } from "../../src/index.ts";
import { addCleanup, post, pulsarFor, read } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

it("works in Nest routes and controllers", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });

  @Controller("visits")
  class Visits {
    @Get()
    visit(@Req() request: Request): Promise<PublishResult> {
      return request.pulsar.publish(topic, "a visit");
    }

    @Get("wrong")
    wrong(@Req() request: Request): Promise<PublishResult> {
      return request.pulsar.publish("..", "a visit");
    }
  }
  @Module({ controllers: [Visits] })
  class AppModule implements NestModule {
    configure(consumer: MiddlewareConsumer): void {
      consumer.apply(pulsar.middleware()).forRoutes(Visits);
    }
  }
  const app = await NestFactory.create<NestExpressApplication>(AppModule, { logger: false });
  addCleanup(() => app.close());
  app.useBodyParser("json");
  app.use("/orders", pulsar.publish({ topic }));
  await app.listen(0, "127.0.0.1");
  const url = await app.getUrl();

  expect((await post(`${url}/orders`, { n: 1 })).status).toBe(202);
  expect(await read(await fetch(`${url}/visits`))).toMatchObject({ status: 200, body: { topic } });
  expect((await broker.topics.get(topic).messages()).map(({ text }) => text)).toEqual(['{"n":1}', "a visit"]);
  // Nest's default exception filter uses the error's status.
  expect((await fetch(`${url}/visits/wrong`)).status).toBe(400);
  await pulsar.gracefulShutdown(app.getHttpServer(), { signals: [] })();
});
