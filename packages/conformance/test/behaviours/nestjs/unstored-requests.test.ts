import { setTimeout as sleep } from "node:timers/promises";
import { Controller, Logger, Module, type Type } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Ctx, MessagePattern, Payload } from "@nestjs/microservices";
import { createCaller } from "@pulsewire/client/requests";
import { PulsarClientProxy, type PulsarContext, PulsarModule, PulsarRetriableException } from "@pulsewire/nestjs";
import { Deferred } from "@pulsewire/protocol/internal";
import { defineRequest } from "@pulsewire/protocol/topics";
import { lastValueFrom, range, toArray } from "rxjs";
import { expect, vi } from "vitest";
import { z } from "zod";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker, onOwnBroker } from "../../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<BehaviourBroker>;
type Handle = (value: number, context: PulsarContext) => unknown;

const WAIT = { timeout: 20_000, interval: 10 };
const UNSTORED = { storeRequests: false } as const;
const stored = defineRequest({ name: "echo", validator: z.int(), reply: z.int() });
const unstored = defineRequest({ name: "echo", validator: z.int(), reply: z.int(), ...UNSTORED });

const numbers = (length: number): number[] => Array.from({ length }, (_, index) => index);

function controller(pattern: unknown, handle: Handle = (value) => value): Type {
  @Controller()
  class Service {
    @MessagePattern(pattern, { name: "echo" })
    answer(@Payload() value: number, @Ctx() context: PulsarContext): unknown {
      return handle(value, context);
    }
  }
  return Service;
}

function setUp(context: Context) {
  const request = unstored.named(context.topic);
  const caller = createCaller({ client: context.connect(), requestTimeoutMs: 20_000 });
  const topic = `non-${context.topic}`;
  const subscription = async () => (await context.admin.topics.getStats(topic)).subscriptions["service"];
  return {
    request,
    caller,
    topic,
    subscription,
    start: (handle?: Handle, options?: Parameters<typeof startNestService>[2]) =>
      startNestService(context, [controller(request, handle)], options),
    /** Resolves with each reply, or the text of its error. */
    call: (count: number, requestTimeoutMs?: number) =>
      Promise.all(
        numbers(count).map((value) => caller.requestFrom(request, value, { requestTimeoutMs }).catch(String)),
      ),
    untilReceived: (count: number) => expect.poll(async () => (await subscription())?.msgOutCounter, WAIT).toBe(count),
  };
}

onEachBroker("requests that are not stored", (behaviour, broker) => {
  const long = (title: string, body: (context: Context) => Promise<void>): void =>
    behaviour(title, body, 120_000, ["long"]);

  behaviour("use no persistent topic, even for retries and dead letters", async (context) => {
    const { request, start, topic } = setUp(context);
    const [replyTopic, deadLetters] = [context.newTopic(), context.newTopic()];
    const { server } = await start(
      (value, each) => {
        if (!each.isLastAttempt()) throw new PulsarRetriableException("busy");
        return value;
      },
      {
        retry: { mode: "retryTopic", maxAttempts: 2, minDelayMs: 1 },
        deadLetter: { topic: deadLetters },
        maxCrashes: 2,
      },
    );
    const client = context.connect();
    const replicas = numbers(2).map(() => createCaller({ client, replyTopic, checkRoutes: [request] }));
    expect(await Promise.all(replicas.map((each, index) => each.requestFrom(request, index)))).toEqual([0, 1]);
    const exhausted = new Promise((resolve) => server.on("exhausted", resolve));
    await (await client.createProducer({ topic })).send({ value: Buffer.from("1"), properties: { "pw-kind": "req" } });
    await exhausted;
    const names = await context.admin.topics.getList(context.namespace);
    expect(
      names.filter((name) => [context.topic, replyTopic, deadLetters].some((own) => name.startsWith(own))),
    ).toEqual([]);
  });

  behaviour("share a caller with stored requests", async (context) => {
    const { request, caller } = setUp(context);
    const other = stored.named(context.newTopic());
    const countStored: Handle = (_, each) =>
      [each.getTopic(), each.getProperties()["pw-reply-to"]].filter((name) => name?.startsWith("persistent:")).length;
    await startNestService(context, [controller(request, countStored), controller(other, countStored)]);
    for (const each of [caller, connectNestClient(context)]) {
      expect([await each.requestFrom(request, 1), await each.requestFrom(other, 1)]).toEqual([0, 2]);
    }
  });

  behaviour("keep a plain pattern, its events and its stored callers working", async (context) => {
    const warn = vi.spyOn(Logger.prototype, "warn");
    context.onEnd(async () => warn.mockRestore());
    const pattern = { cmd: context.topic.slice(-12) };
    const seen: string[] = [];
    const note: Handle = (_, each) => seen.push(`${each.getTopic().split(":")[0]} ${each.getPattern()}`);
    await startNestService(context, [controller(pattern, note)], UNSTORED);
    const proxy = connectNestClient(context, UNSTORED);
    await lastValueFrom(proxy.send(pattern, 1));
    await lastValueFrom(proxy.emit(pattern, 1));
    await expect
      .poll(() => seen, WAIT)
      .toEqual(["non-persistent", "persistent"].map((domain) => `${domain} ${JSON.stringify(pattern)}`));
    expect(String(warn.mock.calls)).not.toContain("storeRequests");
    expect(await lastValueFrom(connectNestClient(context).send(pattern, 1))).toBe(3);
    expect(String(warn.mock.calls)).toContain("storeRequests");
  });

  behaviour("are answered by a closing instance that has left the subscription", async (context) => {
    const { start, call, untilReceived, subscription } = setUp(context);
    const released = new Deferred<void>();
    const { app } = await start((value) => released.promise.then(() => value), { concurrency: 2 });
    const replies = call(50);
    await untilReceived(50);
    const closed = app.close();
    await expect.poll(async () => (await subscription())?.consumers ?? [], WAIT).toEqual([]);
    released.resolve();
    await closed;
    expect(await replies).toEqual(numbers(50));
  });

  for (const reason of ["out of time", "paused"]) {
    behaviour(`fail at once if a closing instance is ${reason}`, async (context) => {
      const { start, call, untilReceived } = setUp(context);
      const { app, server } = await start(() => new Promise(() => {}), { concurrency: 2, drainTimeoutMs: 50 });
      if (reason === "paused") server.handlers.get("echo").pause();
      const replies = call(5);
      await untilReceived(5);
      await app.close();
      expect(await replies).toEqual(Array(5).fill(expect.stringMatching(/^RequestFailedError.*shut/u)));
    });
  }

  for (const [partitions, atMostOnce] of [
    [0, false],
    [2, true],
  ] as const) {
    long(`survive a rolling update with ${partitions} partitions and atMostOnce ${atMostOnce}`, async (context) => {
      const { start, call, topic } = setUp(context);
      if (partitions > 0) await context.admin.topics.createPartitionedTopic(topic, partitions);
      let runs = 0;
      const handle: Handle = (value) => sleep(runs++ % 3, value);
      let instance = await start(handle, { atMostOnce });
      let isDone = false;
      const replies: unknown[] = [];
      const load = numbers(60).map(async () => {
        while (!isDone) replies.push(...(await call(1)));
      });
      for (const _ of numbers(10)) {
        await expect.poll(() => runs, WAIT).toBeGreaterThan(runs + 200);
        const old = instance;
        instance = await start(handle, { atMostOnce });
        await old.app.close();
      }
      isDone = true;
      await Promise.all(load);
      expect(new Set(replies)).toEqual(new Set([0]));
      expect(runs).toBe(replies.length);
    });
  }

  long("avoid a starting instance, and reach a closing one from its own application", async (context) => {
    const { start, call, request } = setUp(context);
    const old = await start();
    const replies: unknown[] = [];
    const hooks = (proxy: PulsarClientProxy) => ({
      onModuleInit: async () => replies.push(await call(4)),
      onModuleDestroy: async () => replies.push(await lastValueFrom(proxy.send(context.topic, 1))),
    });

    @Module({
      imports: [PulsarModule.forRoot({ client: context.connect(), server: { subscription: "service", ...UNSTORED } })],
      controllers: [controller(request, () => -1)],
      providers: [{ provide: "hooks", inject: [PulsarClientProxy], useFactory: hooks }],
    })
    class AppModule {}

    const app = await NestFactory.create(AppModule, { logger: false });
    app.connectMicroservice(PulsarModule.microservice());
    await app.startAllMicroservices();
    await app.init();
    await old.app.close();
    await app.close();
    expect(replies).toEqual([numbers(4), -1]);
  });

  behaviour("wait in a starting instance that owns their keys", async (context) => {
    const { call, request, untilReceived } = setUp(context);
    const server = { subscription: "service", ordering: "key" } as const;
    let replies: Promise<unknown> | undefined;
    const onModuleInit = (): Promise<void> => {
      replies = call(3);
      return untilReceived(3);
    };

    @Module({
      imports: [PulsarModule.forRoot({ client: context.connect(), server })],
      controllers: [controller(request)],
      providers: [{ provide: "hooks", useValue: { onModuleInit } }],
    })
    class AppModule {}

    const app = await NestFactory.create(AppModule, { logger: false });
    context.onEnd(() => app.close());
    app.connectMicroservice(PulsarModule.microservice());
    await app.startAllMicroservices();
    await app.init();
    expect(await replies).toEqual(numbers(3));
  });

  long("stay in an instance's queue while their topic moves", async (context) => {
    const { start, call, untilReceived, topic } = setUp(context);
    const released = new Deferred<void>();
    await start((value) => released.promise.then(() => value), { concurrency: 1 });
    const replies = call(20);
    await untilReceived(20);
    await context.admin.topics.unload(topic);
    await untilReceived(0);
    released.resolve();
    expect(await replies).toEqual(numbers(20));
  });

  // Apache Pulsar also drops messages if one of its own threads falls 64 KiB behind, as on a busy machine.
  const isExcused = (result: unknown): boolean =>
    broker.name === "apache-pulsar" && /not keep up/u.test(String(result));

  long("have room for a burst", async (context) => {
    const { start, call } = setUp(context);
    await start(undefined, { concurrency: 1000 });
    for (const _ of numbers(3)) {
      const failures = (await call(4000)).filter((reply, index) => reply !== index);
      expect(failures.filter((each) => !isExcused(each))).toEqual([]);
      expect(failures.length).toBeLessThan(1000);
    }
  });

  long("have room for a fast stream", async (context) => {
    const { start, request } = setUp(context);
    await start((count) => range(count));
    const proxy = connectNestClient(context);
    for (const _ of numbers(10)) {
      const replies = await lastValueFrom(proxy.streamFrom(request, 9000).pipe(toArray())).catch(
        ({ message }) => message,
      );
      if (!isExcused(replies)) expect(replies).toEqual(numbers(9000));
    }
  });

  long("name a service that is down, overloaded or in the other mode", async (context) => {
    const { start, call, caller } = setUp(context);
    expect(await call(1, 3000)).toEqual([expect.stringMatching(/no service.*storeRequests/u)]);
    await start((value) => sleep(50, value), { concurrency: 1, consumer: { receiverQueueSize: 2 } });
    const mismatched = caller.requestFrom(stored.named(context.topic), 1, { requestTimeoutMs: 3000 }).catch(String);
    const replies = await call(30, 3000);
    expect([replies[0], replies[29]]).toEqual([0, expect.stringMatching(/overloaded/u)]);
    expect(await mismatched).toMatch(/storeRequests/u);
    expect(await call(1)).toEqual([0]);
  });
});

const config = { maxConcurrentNonPersistentMessagePerConnection: 1 };

onOwnBroker("a broker that drops non-persistent sends", { config, only: "apache-pulsar" }, (behaviour) => {
  behaviour("ends each call with its reply or the likely cause", async (context) => {
    const { start, call } = setUp(context);
    await start();
    expect(await call(1)).toEqual([0]);
    const failures = (await call(200, 5000)).filter((reply, index) => reply !== index);
    expect(failures).toContainEqual(expect.stringContaining("maxConcurrentNonPersistentMessagePerConnection"));
    expect(failures.filter((text) => !/drop|not confirmed/u.test(String(text)))).toEqual([]);
  });
});
