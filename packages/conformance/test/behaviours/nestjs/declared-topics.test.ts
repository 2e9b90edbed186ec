import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload } from "@nestjs/microservices";
import { PulsarEvent, PulsarRequest, PulsarServer } from "@pulsewire/nestjs";
import { clientTopics, serverTopics } from "@pulsewire/nestjs/admin";
import { finalize, firstValueFrom, interval, type Observable } from "rxjs";
import { expect, vi } from "vitest";
import { createLockedNamespace } from "../../../src/suite/locked-namespace.ts";
import { connectNestClient, fastRetry, squaresController, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { receive, texts } from "../../../src/suite/receiving.ts";

onEachBroker("NestJS with declared topics", (behaviour) => {
  for (const by of ["the service and the caller", "an operator"]) {
    behaviour(`handles events, retries, dead letters and requests on topics declared by ${by}`, async (context) => {
      const { admin, broker } = context;
      const namespace = await createLockedNamespace(admin);
      const attempts: number[] = [];
      let isStreaming = true;

      @Controller()
      class Orders {
        @PulsarEvent("orders", { retry: { ...fastRetry, mode: "retryTopic", maxAttempts: 2 } })
        onOrder(@Payload() id: number): void {
          attempts.push(id);
          if (id === 13) throw new Error("unlucky");
        }

        @PulsarRequest({ cmd: "ticks" })
        ticks(): Observable<number> {
          return interval(20).pipe(
            finalize(() => {
              isStreaming = false;
            }),
          );
        }
      }

      @Module({ controllers: [Orders, squaresController("square")] })
      class Shop {}

      const service = { namespace, subscription: "shop" };
      const caller = { namespace, replyTopic: "replies-1" };
      const topics = [{ topic: `${namespace}/orders`, partitions: 2 }];
      const isOperator = by === "an operator";
      if (isOperator)
        await admin.declareTopics([...topics, ...(await serverTopics(Shop, service)), ...clientTopics(caller)]);
      const declareTopics = isOperator ? undefined : { admin, topics };
      const strategy = new PulsarServer({ client: { serviceUrl: broker.serviceUrl }, ...service, declareTopics });
      const app = await NestFactory.createMicroservice(Shop, { strategy, logger: false });
      context.onEnd(() => app.close());
      await app.listen();
      const proxy = connectNestClient(context, { ...caller, declareTopics });

      expect(await firstValueFrom(proxy.send("square", 3))).toBe(9);
      await firstValueFrom(proxy.emitBatch("orders", [1, 13]));
      const deadLetters = await context
        .connect()
        .subscribe({ topic: `${namespace}/orders-shop-DLQ`, subscription: "shop" });
      expect(texts(await receive(deadLetters, 1))).toEqual(["13"]);
      expect(attempts.toSorted((one, other) => one - other)).toEqual([1, 13, 13]);
      expect(await firstValueFrom(proxy.send({ cmd: "ticks" }, {}))).toBe(0);
      await vi.waitUntil(() => !isStreaming, 10_000);
      expect(await admin.topics.getPartitionedTopicList(namespace)).toEqual([
        `persistent://${namespace}/orders`,
        `non-persistent://${namespace}/shop-control`,
      ]);
    });
  }

  behaviour("starts although the control topic was created without partitions", async (context) => {
    const { admin } = context;
    const namespace = await createLockedNamespace(admin);
    await admin.topics.createNonPartitionedTopic(`non-persistent://${namespace}/service-control`);
    const options = { namespace, declareTopics: { admin } };
    await startNestService(context, [squaresController("square")], options);
    const proxy = connectNestClient(context, { ...options, replyTopic: "replies" });
    expect(await firstValueFrom(proxy.send("square", 2))).toBe(4);
  });
});
