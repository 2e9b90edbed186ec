import { BadRequestException, Controller, Module, type PipeTransform, Scope } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload } from "@nestjs/microservices";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { firstValueFrom } from "rxjs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { PulsarClientProxy, PulsarEvent, PulsarModule, PulsarServer } from "../src/index.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

it("dead-letters validation failures immediately and wraps each call in Nest's hooks", async () => {
  const topic = pulsar.topic();
  const numbers: PipeTransform = {
    transform(value: unknown) {
      if (typeof value !== "number") throw new BadRequestException("a number, please");
      return value;
    },
  };
  const instances = new Map<object, number>();

  @Controller({ scope: Scope.REQUEST })
  class Orders {
    @PulsarEvent(topic)
    handle(@Payload(numbers) value: number): void {
      instances.set(this, value);
    }
  }
  const client = { serviceUrl: pulsar.serviceUrl };
  @Module({ imports: [PulsarModule.forRoot({ client })], controllers: [Orders] })
  class AppModule {}

  const server = new PulsarServer({ client, subscription: "s", concurrency: 1 });
  const hooks: string[] = [];
  server.setOnProcessingStartHook((_transport, _context, done) => {
    hooks.push("start");
    void done();
  });
  server.setOnProcessingEndHook(() => hooks.push("end"));
  const app = await NestFactory.createMicroservice(AppModule, { strategy: server, logger: false });
  await app.listen();
  const proxy = new PulsarClientProxy({ client });
  await firstValueFrom(proxy.emitBatch(topic, ["one", 2, 3]));
  await pulsar.topics.get(topic).waitForBacklog("s", 0);
  const [deadLetter, ...others] = await pulsar.topics.get(`${topic}-s-DLQ`).messages();
  expect([deadLetter?.text, deadLetter?.properties["pw-reason"], others]).toEqual(['"one"', "a number, please", []]);
  expect([...instances.values()]).toEqual([2, 3]);
  expect(hooks).toEqual(["start", "end", "start", "end", "start", "end"]);
  await proxy.close();
  await app.close();
});

it.each(["throws", "rejects"])("counts an attempt if a hook %s", async (kind) => {
  const topic = pulsar.topic();
  let calls = 0;

  @Controller()
  class Orders {
    @PulsarEvent(topic)
    handle(): void {
      calls += 1;
    }
  }
  @Module({ controllers: [Orders] })
  class AppModule {}

  const client = { serviceUrl: pulsar.serviceUrl };
  const server = new PulsarServer({
    client,
    subscription: "s",
    concurrency: 1,
    retry: { maxAttempts: 2, minDelayMs: 100 },
  });
  // oxlint-disable-next-line typescript/no-misused-promises -- Nest types the hook as void, but users pass async ones
  server.setOnProcessingStartHook((_transport, _context, done) => {
    if (calls === 1 && kind === "throws") throw new Error("no span");
    return calls === 1 ? Promise.reject(new Error("no span")) : done();
  });
  server.setOnProcessingEndHook(() => {
    throw new Error("no span to end");
  });
  const app = await NestFactory.createMicroservice(AppModule, { strategy: server, logger: false });
  await app.listen();
  const proxy = new PulsarClientProxy({ client });
  await firstValueFrom(proxy.emitBatch(topic, [1, 2]));
  await pulsar.broker.waitUntilHandled(topic);
  const deadLetters = await pulsar.topics.get(`${topic}-s-DLQ`).messages();
  expect([calls, deadLetters.map(({ text, properties }) => [text, properties["pw-reason"]])]).toEqual([
    1,
    [["2", "no span"]],
  ]);
  await proxy.close();
  await app.close();
});
