// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { type PulsarClient, RateLimitedError, Schema, type WorkerSettings } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import {
  type PulsarContext,
  PulsarEvent,
  type PulsarHandlerOptions,
  PulsarRateLimitedException,
  PulsarRequest,
} from "@pulsewire/nestjs";
import { localWorkers } from "@pulsewire/protocol/internal";
import { defineRequest } from "@pulsewire/protocol/topics";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import { z } from "zod";
import { backlogOf } from "../../src/suite/backlog.ts";
import { connectNestClient, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const HOUR_MS = 3_600_000;
const POLL = { timeout: 20_000, interval: 10 };
const schema = Schema.string;
const quiet = { logger: { debug() {}, info() {}, warn() {}, error() {} } };

async function send(client: PulsarClient, topic: string, ...values: string[]): Promise<void> {
  const producer = await client.createProducer({ topic, schema, batchingEnabled: false });
  await Promise.all(values.map((value) => producer.send({ value })));
}

/** Ends the pauses of a topic's workers, as `waitUntilHandled` does. */
function skipDelays(topic: string): void {
  for (const worker of localWorkers()) if (worker.topics.includes(topic)) worker.skipDelays();
}

const WORKERS: Record<string, Partial<WorkerSettings<string>>> = {
  "the inline mode": { retry: { mode: "inline", maxAttempts: 1 } },
  "the nack mode": { retry: { mode: "nack", maxAttempts: 1 } },
  "topic ordering": { ordering: "topic" },
  maxCrashes: { maxCrashes: 2 },
};

const HANDLERS: Record<string, PulsarHandlerOptions> = {
  "the retryTopic mode": { retry: { mode: "retryTopic", maxAttempts: 1 } },
  "manual acknowledgement": { ackMode: "manual" },
  "a transaction": { transactional: true },
};

onEachBroker("a rate-limited worker", (behaviour) => {
  for (const [title, options] of Object.entries(WORKERS)) {
    behaviour(`pauses all partitions of one topic and gives its slot to another, with ${title}`, async (context) => {
      const [limited, other] = [context.topic, context.newTopic()];
      await context.admin.topics.createPartitionedTopic(limited, 2);
      const client = context.connect(quiet);
      const calls: string[] = [];
      await client.createWorker({
        ...options,
        topics: [limited, other],
        subscription: "s",
        schema,
        handler: (value, { attempt }) => {
          if (calls.push(`${value}/${attempt}`) === 1) throw new RateLimitedError("busy", HOUR_MS);
        },
      });
      await send(client, limited, "a", "a", "a", "a");
      await expect.poll(() => calls, POLL).toEqual(["a/1"]);
      await send(client, other, "b", "b", "b");
      await expect.poll(() => calls, POLL).toEqual(["a/1", "b/1", "b/1", "b/1"]);
      skipDelays(limited);
      await expect.poll(() => calls.slice(4), POLL).toEqual(["a/1", "a/1", "a/1", "a/1"]);
    });
  }

  behaviour("pauses the topic that a copy on a shared retry topic came from", async (context) => {
    const [first, limited] = [context.topic, context.newTopic()];
    const client = context.connect(quiet);
    const calls: string[] = [];
    let isLimited = false;
    await client.createWorker({
      topics: [first, limited],
      subscription: "s",
      schema,
      retry: { mode: "retryTopic", minDelayMs: 1 },
      handler: (value, { attempt }) => {
        calls.push(`${value}/${attempt}`);
        if (attempt === 1) throw new Error("not yet");
        if (isLimited) return;
        isLimited = true;
        throw new RateLimitedError("busy", HOUR_MS);
      },
    });
    await send(client, limited, "a", "a");
    await expect.poll(() => isLimited, POLL).toBe(true);
    const before = calls.length;
    await send(client, limited, "c");
    await send(client, first, "b");
    await expect.poll(() => calls.slice(before), POLL).toEqual(["b/1", "b/2"]);
    skipDelays(limited);
    await expect.poll(() => calls.toSorted().join(), POLL).toBe("a/1,a/1,a/2,a/2,a/2,b/1,b/2,c/1,c/2");
  });

  behaviour("closes during a pause, and leaves the rest of a batch to the next instance", async (context) => {
    const { topic } = context;
    const client = context.connect(quiet);
    const calls: string[] = [];
    const handler = (value: string, { attempt }: { attempt: number }): void => {
      if (calls.push(`${value}/${attempt}`) === 2) throw new RateLimitedError("busy", HOUR_MS);
    };
    const worker = await client.createWorker({ topic, subscription: "s", schema, handler });
    const producer = await client.createProducer({ topic, schema, batchingMaxPublishDelayMs: 50 });
    await Promise.all(["a", "b", "c"].map((value) => producer.send({ value })));
    await expect.poll(() => calls, POLL).toEqual(["a/1", "b/1"]);
    await worker.close({ timeoutMs: HOUR_MS });
    await client.createWorker({ topic, subscription: "s", schema, handler });
    await expect.poll(() => calls.slice(2).sort(), POLL).toEqual(["b/1", "c/1"]);
  });
});

onEachBroker("a rate-limited Nest handler", (behaviour) => {
  for (const [title, options] of Object.entries(HANDLERS)) {
    behaviour(`runs again after the pause without using an attempt, with ${title}`, async (context) => {
      const { topic } = context;
      const calls: { attempt: number; atMs: number }[] = [];

      @Controller()
      class Limited {
        @PulsarEvent(topic, options)
        async handle(@Ctx() each: PulsarContext): Promise<void> {
          calls.push({ attempt: each.getAttempt(), atMs: performance.now() });
          if (calls.length === 1) throw new PulsarRateLimitedException("busy", 100);
          if (options.ackMode === "manual") await each.ack();
        }
      }
      const { server } = await startNestService(context, [Limited]);
      const failures: unknown[] = [];
      server.on("failed", (failure) => failures.push(failure));
      await firstValueFrom(connectNestClient(context).emit(topic, 1));
      await expect.poll(() => backlogOf(context, topic, "service"), POLL).toBe(0);
      expect([calls.map(({ attempt }) => attempt), failures]).toEqual([[1, 1], []]);
      expect((calls[1]?.atMs ?? 0) - (calls[0]?.atMs ?? 0)).toBeGreaterThan(95);
    });
  }

  behaviour("keeps its last attempt beside a failing handler, and repeats no finished one", async (context) => {
    const { topic } = context;
    const calls: string[] = [];

    @Controller()
    class Several {
      @PulsarEvent(topic)
      fails(): void {
        if (calls.push("fails") <= 3) throw new Error("not yet");
      }

      @PulsarEvent(topic)
      limited(): void {
        if (calls.push("limited") <= 3) throw new RateLimitedError("busy", 100);
      }

      @PulsarEvent(topic)
      succeeds(): void {
        calls.push("succeeds");
      }
    }
    await startNestService(context, [Several], { retry: { maxAttempts: 1 } });
    await firstValueFrom(connectNestClient(context).emit(topic, 1));
    await expect.poll(() => calls.sort(), POLL).toEqual(["fails", "fails", "limited", "limited", "succeeds"]);
  });

  behaviour("does not start the batch that was filling when the pause began", async (context) => {
    const { topic } = context;
    const calls: { size: number; atMs: number }[] = [];

    @Controller()
    class Batches {
      @PulsarEvent(topic, { batch: { maxMessages: 3, maxWaitMs: 100 }, retry: { maxAttempts: 1 } })
      async handle(@Payload() values: number[]): Promise<void> {
        if (calls.push({ size: values.length, atMs: performance.now() }) > 1) return;
        await new Promise(setImmediate);
        throw new RateLimitedError("busy", 300);
      }
    }
    await startNestService(context, [Batches]);
    await firstValueFrom(connectNestClient(context).emitBatch(topic, [1, 2, 3, 4]));
    await expect.poll(() => calls.map(({ size }) => size), POLL).toEqual([3, 3, 1]);
    expect((calls[1]?.atMs ?? 0) - (calls[0]?.atMs ?? 0)).toBeGreaterThan(295);
  });

  for (const storeRequests of [true, false]) {
    behaviour(`lets a caller wait only for a pause that fits, with storeRequests ${storeRequests}`, async (context) => {
      const request = defineRequest({ name: context.topic, validator: z.number(), reply: z.string(), storeRequests });
      let calls = 0;

      @Controller()
      class Limited {
        @PulsarRequest(request)
        answer(@Payload() delayMs: number): string {
          if (++calls === 3) return "done";
          throw new PulsarRateLimitedException("busy", delayMs);
        }
      }
      const { app } = await startNestService(context, [Limited], { retry: { maxAttempts: 1 } });
      const caller = createCaller({ client: context.connect(), requestTimeoutMs: HOUR_MS / 2 });
      await expect(caller.requestFrom(request, HOUR_MS)).rejects.toThrow("busy");
      expect(await caller.requestFrom(request, 100)).toBe("done");
      const waiting = caller.requestFrom(request, HOUR_MS / 4).catch(() => "failed");
      await expect.poll(() => calls, POLL).toBe(4);
      const startMs = performance.now();
      await app.close();
      expect(performance.now() - startMs).toBeLessThan(10_000);
      if (!storeRequests) expect(await waiting).toBe("failed");
      await caller.close();
    });
  }
});
