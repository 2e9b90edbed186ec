import { type CallHandler, Controller, Logger, UseInterceptors } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { createCaller } from "@pulsewire/client/requests";
import {
  type PulsarContext,
  type PulsarHandlerOptions,
  PulsarRequest,
  PulsarRetriableException,
  type PulsarServerOptions,
} from "@pulsewire/nestjs";
import { Deferred } from "@pulsewire/protocol/internal";
import { defineRequest } from "@pulsewire/protocol/topics";
import { finalize, interval, lastValueFrom, NEVER, Subject, tap } from "rxjs";
import { expect, vi } from "vitest";
import { z } from "zod";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<BehaviourBroker>;

const WAIT = { timeout: 20_000, interval: 10 };
const HOUR = { requestTimeoutMs: 3_600_000 };

function setUp(
  context: Context,
  handle: (value: number, delivery: PulsarContext) => unknown,
  own: PulsarHandlerOptions = {},
) {
  const { topic, namespace } = context;
  const request = defineRequest({ name: topic, validator: z.int(), reply: z.int() });
  const runs: number[] = [];
  const intercepted: unknown[] = [];

  @Controller()
  class Service {
    @UseInterceptors({
      intercept: (_: unknown, next: CallHandler) => next.handle().pipe(tap((value) => intercepted.push(value))),
    })
    @PulsarRequest(request, own)
    handle(@Payload() value: number, @Ctx() delivery: PulsarContext): never {
      runs.push(value);
      return handle(value, delivery) as never;
    }
  }
  const start = (options: Partial<PulsarServerOptions> = {}) =>
    startNestService(context, [Service], { namespace, subscriptionInitialPosition: "Earliest", ...options });
  const stats = async () => (await context.admin.topics.getStats(topic)).subscriptions["service"];
  const client = context.connect();
  const caller = createCaller({ client, replyTopic: context.newTopic() });
  return { request, runs, intercepted, start, stats, client, caller };
}

function watchWarnings(context: Context): () => string {
  const warn = vi.spyOn(Logger.prototype, "warn");
  return () =>
    warn.mock.calls
      .map(String)
      .filter((line) => line.includes(context.topic))
      .join("\n");
}

const upTo = (length: number): number[] => Array.from({ length }, (_, index) => index);

onEachBroker("A request handler with atMostOnce", (behaviour) => {
  behaviour("answers each request of a batched burst once, although the topic moves", async (context) => {
    const bank = new Deferred<void>();
    const { request, runs, start, stats, caller } = setUp(context, (value) => bank.promise.then(() => value));
    await start({ atMostOnce: true, concurrency: 40 });
    const replies = Promise.all(upTo(100).map((value) => caller.requestFrom(request, value)));
    await expect.poll(() => runs.length, WAIT).toBe(40);
    await start({ atMostOnce: true, concurrency: 40 });
    await context.admin.topics.unload(context.topic);
    await expect.poll(async () => (await stats())?.consumers.length, WAIT).toBe(2);
    bank.resolve();
    expect(await replies).toEqual(upTo(100));
    await expect.poll(async () => (await stats())?.msgBacklog, WAIT).toBe(0);
    expect(runs.toSorted((a, b) => a - b)).toEqual(upTo(100));
  });

  for (const atMostOnce of [true, false]) {
    behaviour(
      `${atMostOnce ? "skips" : "is needed for"} a request that the broker has stored twice`,
      async (context) => {
        const bank = new Deferred<number>();
        const deliveries: PulsarContext[] = [];
        const { request, start, stats, client, caller } = setUp(context, (_, delivery) =>
          deliveries.push(delivery) === 1 ? bank.promise : 1,
        );
        await start({ atMostOnce });
        await start({ atMostOnce });
        const reply = caller.requestFrom(request, 1);
        await expect.poll(() => deliveries.length, WAIT).toBe(1);
        const { data, properties } = (deliveries[0] as PulsarContext).getMessage();
        await (await client.createProducer({ topic: context.topic })).send({ value: data, properties });
        await expect.poll(async () => (await stats())?.msgBacklog, WAIT).toBe(1);
        bank.resolve(1);
        expect(await reply).toBe(1);
        expect(deliveries.map(({ requestId }) => requestId)).toEqual(
          upTo(atMostOnce ? 1 : 2).map(() => properties["pw-id"]),
        );
      },
    );
  }

  behaviour("fails a call instead of retrying it, or leaving it to another instance", async (context) => {
    const { request, runs, start, caller } = setUp(context, (value) =>
      value === 1 ? Promise.reject(new PulsarRetriableException("busy")) : new Promise(() => {}),
    );
    const { app } = await start({ atMostOnce: true, drainTimeoutMs: 0 });
    await expect(caller.requestFrom(request, 1)).rejects.toMatchObject({ code: "REQUEST_FAILED" });
    const failure = caller.requestFrom(request, 2).catch(String);
    await expect.poll(() => runs, WAIT).toEqual([1, 2]);
    await app.close();
    expect(await failure).toContain("the application is shutting down");
  });

  behaviour("keeps the signal of an ordered call although the topic moves", async (context) => {
    const bank = new Deferred<void>();
    const { request, runs, start, caller } = setUp(
      context,
      (value, { signal }) => value || bank.promise.then(() => Number(signal.aborted)),
    );
    await start({ atMostOnce: true, ordering: "key" });
    const reply = caller.requestFrom(request, 0, { key: "a" });
    await expect.poll(() => runs, WAIT).toEqual([0]);
    await context.admin.topics.unload(context.topic);
    await caller.requestFrom(request, 1, { key: "b" });
    bank.resolve();
    expect(await reply).toBe(0);
  });

  behaviour("serves others while it waits for a caller that has gone", async (context) => {
    const { request, runs, start, stats, client, caller } = setUp(context, (value) => value);
    await (await start()).app.close();
    const gone = createCaller({ client, ...HOUR, producer: { batchingEnabled: false } });
    const calls = Promise.allSettled(upTo(50).map(() => gone.requestFrom(request, 0)));
    await expect.poll(async () => (await stats())?.msgBacklog, WAIT).toBe(50);
    await Promise.all([gone.close(), calls]);
    await start({ atMostOnce: true, concurrency: 1, drainTimeoutMs: 0 });
    expect(await caller.requestFrom(request, 1)).toBe(1);
    expect(runs).toEqual([1]);
  });

  behaviour("acknowledges first for a caller that cannot be asked, and says so", async (context) => {
    const { runs, start, stats, client } = setUp(context, () => NEVER);
    const warnings = watchWarnings(context);
    await start({ atMostOnce: true, drainTimeoutMs: 0 });
    const producer = await client.createProducer({ topic: context.topic });
    const replyTopic = context.newTopic();
    for (const id of ["1", "1", "2"]) {
      await producer.send({
        value: Buffer.from(id),
        properties: { "pw-kind": "req", "pw-id": id, "pw-reply-to": replyTopic },
      });
    }
    await expect.poll(() => runs, WAIT).toEqual([1, 2]);
    await expect.poll(async () => (await stats())?.msgBacklog, WAIT).toBe(0);
    expect(warnings()).toContain("PULSEWIRE_REQUEST_MAY_REPEAT");
  });
});

onEachBroker("A reply stream", (behaviour) => {
  behaviour(
    "fails promptly in a deploy if it is older than its timeout",
    async (context) => {
      const { request, start, caller } = setUp(context, () => interval(500));
      const { app } = await start({ drainTimeoutMs: 0 });
      const read = async (): Promise<void> => {
        for await (const value of caller.streamFrom(request, 0, { requestTimeoutMs: 5000 })) {
          if (value === 10) await start().then(() => app.close());
        }
      };
      await expect(read()).rejects.toThrow("too old to run again");
    },
    60_000,
    ["long"],
  );

  for (const [result, values, expected] of [
    ["continues", [1, 2, 3], [1, 2, 3, "end"]],
    ["fails", [3, 4, 5], [1, 2, "STREAM_INTERRUPTED"]],
  ] as const) {
    behaviour(`${result} after a deploy if the second run sends ${values.join(", ")}`, async (context) => {
      const feed = new Subject<number>();
      const { request, start } = setUp(context, () => feed);
      const { app } = await start({ drainTimeoutMs: 0 });
      const seen: unknown[] = [];
      // The timeout is shorter than the wait for a run that has stopped without a word.
      connectNestClient(context)
        .streamFrom(request, 0, { requestTimeoutMs: 9000 })
        .subscribe({
          next: (value) => seen.push(value),
          error: ({ code }) => seen.push(code),
          complete: () => seen.push("end"),
        });
      await expect.poll(() => feed.observed, WAIT).toBe(true);
      for (const value of [1, 2]) feed.next(value);
      await expect.poll(() => seen, WAIT).toEqual([1, 2]);
      await app.close();
      await start();
      await expect.poll(() => feed.observed, WAIT).toBe(true);
      for (const value of values) feed.next(value);
      feed.complete();
      await expect.poll(() => seen, WAIT).toEqual(expected);
    });
  }

  behaviour(
    "is reported if it blocks others, and ends before its first value when the caller leaves",
    async (context) => {
      let ended = 0;
      const { request, runs, start, caller } = setUp(context, (value) => value || NEVER.pipe(finalize(() => ended++)));
      const warnings = watchWarnings(context);
      await start({ concurrency: 2 });
      const leaving = new AbortController();
      const first = caller
        .streamFrom(request, 0, { ...HOUR, signal: leaving.signal })
        .next()
        .catch(String);
      const second = connectNestClient(context).streamFrom(request, 0, HOUR).subscribe();
      await expect.poll(() => runs, WAIT).toEqual([0, 0]);
      const reply = caller.requestFrom(request, 1);
      await expect.poll(warnings, WAIT).toContain("hold all 2 slots; raise the handler's concurrency");
      leaving.abort();
      second.unsubscribe();
      expect(await first).toContain("abort");
      expect(await reply).toBe(1);
      await expect.poll(() => ended, WAIT).toBe(2);
    },
  );

  for (const [owner, handler, server] of [
    ["handler", { concurrency: 1 }, {}],
    ["server", {}, { concurrency: 1 }],
  ] as const) {
    behaviour(
      `keeps the ${owner}'s concurrency while it finishes its work for a caller that has gone`,
      async (context) => {
        const work = new Subject<number>();
        const { request, runs, intercepted, start, caller } = setUp(context, (value) => value || work, handler);
        await start(server);
        await caller.requestFrom(request, 1);
        await expect(caller.requestFrom(request, 0, { requestTimeoutMs: 1000 })).rejects.toThrow("timed out");
        const reply = caller.requestFrom(request, 2, HOUR);
        // Outlasts the time in which the service notices that the first caller has gone.
        await expect(caller.requestFrom(request, 4, { requestTimeoutMs: 6000 })).rejects.toThrow("timed out");
        expect(runs).toEqual([1, 0]);
        work.next(3);
        work.complete();
        expect(await reply).toBe(2);
        expect(intercepted.slice(0, 3)).toEqual([1, 3, 2]);
      },
      60_000,
      ["long-on-pulsar"],
    );
  }

  behaviour("is cancelled after send() if it has cancelWhenAbandoned", async (context) => {
    const feed = new Subject<number>();
    const signals: AbortSignal[] = [];
    const { request, start } = setUp(context, (value, { signal }) => signals.push(signal) && (value || feed), {
      concurrency: 1,
      cancelWhenAbandoned: true,
    });
    await start();
    const proxy = connectNestClient(context);
    const subscription = proxy.send(request, 0).subscribe();
    await expect.poll(() => feed.observed, WAIT).toBe(true);
    subscription.unsubscribe();
    expect(await proxy.requestFrom(request, 1)).toBe(1);
    expect([feed.observed, signals[0]?.aborted]).toEqual([false, true]);
  });

  behaviour(
    "frees a slot of the default concurrency, but finishes its work if the caller wanted one reply",
    async (context) => {
      const work = new Subject<number>();
      const { request, intercepted, start } = setUp(context, (value) => value || work);
      await start();
      const proxy = connectNestClient(context);
      await proxy.requestFrom(request, 1);
      const calls = upTo(16).map(() =>
        proxy.requestFrom(request, 0, { requestTimeoutMs: 2000 }).catch(({ code }) => code),
      );
      expect(await Promise.all(calls)).toEqual(upTo(16).map(() => "TIMEOUT"));
      expect(await lastValueFrom(proxy.send(request, 2))).toBe(2);
      work.next(3);
      work.complete();
      expect(intercepted).toEqual([1, 2, ...upTo(16).map(() => 3)]);
    },
    60_000,
    ["long-on-pulsar"],
  );

  behaviour(
    "is distinguished from a promise behind an interceptor, which keeps its slot",
    async (context) => {
      const work = new Deferred<number>();
      const { request, runs, intercepted, start, caller } = setUp(context, (value) => value || work.promise);
      await start({ concurrency: 1 });
      await caller.requestFrom(request, 1);
      await expect(caller.streamFrom(request, 0, { requestTimeoutMs: 1000 }).next()).rejects.toThrow("timed out");
      await expect(caller.requestFrom(request, 2, { requestTimeoutMs: 4000 })).rejects.toThrow("timed out");
      expect(runs).toEqual([1, 0]);
      work.resolve(3);
      await expect.poll(() => intercepted, WAIT).toContain(3);
    },
    60_000,
    ["long"],
  );

  behaviour(
    "is one of 1,000 quiet ones with the guide's options",
    async (context) => {
      const feed = new Subject<number>();
      const { request, runs, start, caller } = setUp(context, () => feed, {
        concurrency: 1000,
        cancelWhenAbandoned: true,
      });
      await start();
      const streams = upTo(1000).map(() => caller.streamFrom(request, 0, HOUR));
      const values = Promise.all(streams.map(async (stream) => (await stream.next()).value));
      await expect.poll(() => runs.length, WAIT).toBe(1000);
      // Outlasts the default timeout, and the wait for a heartbeat.
      await new Promise((resolve) => setTimeout(resolve, 36_000));
      feed.next(7);
      expect(await values).toEqual(streams.map(() => 7));
      await caller.close();
      await expect.poll(() => feed.observed, WAIT).toBe(false);
    },
    120_000,
    ["long"],
  );
});
