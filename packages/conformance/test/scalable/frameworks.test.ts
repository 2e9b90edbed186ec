// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { PulsarEvent, PulsarRecord } from "@pulsewire/nestjs";
import express from "express";
import { lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { cliJson, runCli } from "../../src/cli/run-cli.ts";
import { readEvents } from "../../src/express/event-stream.ts";
import { post, serve } from "../../src/express/serve.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { connectNestClient, fastRetry, squaresController, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive, subscribe } from "../../src/suite/receiving.ts";
import { byKey, createScalable, range } from "../../src/suite/scalable-traffic.ts";

const keyOf = (value: number): string => `key-${value % 16}`;

onEachBroker(
  "NestJS on a scalable topic",
  (behaviour) => {
    behaviour("handles each key in order across a split and a merge", async (context) => {
      const topic = await createScalable(context.admin, context.topic);
      const handled: number[] = [];
      @Controller()
      class Events {
        @PulsarEvent(topic, { subscriptionType: "Key_Shared", concurrency: 4 })
        handle(@Payload() value: number): void {
          handled.push(value);
        }
      }
      await startNestService(context, [Events]);
      const client = connectNestClient(context);
      const emit = (values: number[]) =>
        Promise.all(values.map((n) => lastValueFrom(client.emit(topic, new PulsarRecord(n, { key: keyOf(n) })))));
      await emit(range(0, 30));
      await Promise.all([context.admin.scalableTopics.splitSegment(topic, 0), emit(range(30, 60))]);
      await emit(range(60, 90));
      await Promise.all([context.admin.scalableTopics.mergeSegments(topic, 1, 2), emit(range(90, 120))]);
      await eventually(async () => expect(byKey(handled)).toEqual(byKey(range(0, 120))), 40_000);
    });

    for (const mode of ["nack", "retryTopic"] as const) {
      behaviour(`retries an event across a split and dead-letters it, with ${mode}`, async (context) => {
        const topic = await createScalable(context.admin, context.topic);
        let attempts = 0;
        @Controller()
        class Events {
          @PulsarEvent(topic, { retry: { ...fastRetry, mode, maxAttempts: 3 } })
          async handle(): Promise<void> {
            if (++attempts === 1) await context.admin.scalableTopics.splitSegment(topic, 0);
            throw new Error("declined");
          }
        }
        await startNestService(context, [Events]);
        await lastValueFrom(connectNestClient(context).emit(topic, 1));
        const [dead] = await receive(await subscribe(context.connect(), `${topic}-service-DLQ`), 1);
        expect(dead?.properties).toMatchObject({ REAL_TOPIC: topic, REAL_SUBSCRIPTION: "service" });
        expect(attempts).toBe(3);
      });
    }

    behaviour("answers requests during a split, and broadcasts to every instance", async (context) => {
      const topic = await createScalable(context.admin, context.topic);
      const news = `${topic}-news`;
      const heard: number[] = [];
      @Controller()
      class News {
        @PulsarEvent(news, { broadcast: true })
        handle(@Payload() value: number): void {
          heard.push(value);
        }
      }
      for (const _ of [1, 2]) await startNestService(context, [squaresController(topic), News]);
      const client = connectNestClient(context);
      const splitting = context.admin.scalableTopics.splitSegment(topic, 0);
      for (const n of range(0, 20)) expect(await lastValueFrom(client.send(topic, n))).toBe(n * n);
      await splitting;
      await context.admin.scalableTopics.splitSegment(news, 0);
      await lastValueFrom(client.emit(news, 7));
      await eventually(async () => expect(heard).toEqual([7, 7]));
    });
  },
  { minVersion: "5.0" },
);

onEachBroker(
  "Express on a scalable topic",
  (behaviour) => {
    const publish = async (url: string, values: number[]): Promise<void> => {
      for (const value of values) expect((await post(url, [value])).status).toBe(202);
    };
    const valuesOf = (data: readonly string[]): number[] => data.flatMap((text) => JSON.parse(text) as number[]);

    for (const route of ["dedicated", "shared"] as const) {
      behaviour(`resumes a ${route} stream across a migration, a split and a merge`, async (context) => {
        const { scalableTopics, topics } = context.admin;
        await topics.createPartitionedTopic(context.topic, 2);
        await topics.createSubscription(context.topic, "keeper", "earliest");
        const topic = context.topic.replace("persistent:", "topic:");
        const url = await serve(context, (app, pulsar) => {
          app.post("/", express.json(), pulsar.publish({ topic, key: ({ body }) => keyOf(body[0]) }));
          app.get("/", route === "shared" ? pulsar.sse.shared({ topic }) : pulsar.sse({ topic }));
        });
        await publish(url, [-1]);
        let { data: seen, lastEventId } = await readEvents(url, 4, "", () => publish(url, range(0, 12)));
        const changes = [
          () => scalableTopics.migrateToScalable(topic),
          () => scalableTopics.splitSegment(topic, 2),
          () => scalableTopics.mergeSegments(topic, 5, 3),
        ];
        for (const [round, change] of changes.entries()) {
          await Promise.all([change(), publish(url, range(12 * (round + 1), 12 * (round + 2)))]);
          const events = await readEvents(url, round === 2 ? 48 - seen.length : 9, lastEventId);
          [seen, lastEventId] = [[...seen, ...events.data], events.lastEventId];
        }
        expect(byKey(valuesOf(seen))).toEqual(byKey(range(0, 48)));
      });
    }

    behaviour("streams from a time and pulls across a split, on a topic that the request names", async (context) => {
      const topic = await createScalable(context.admin, context.topic);
      const url = await serve(context, (app, pulsar) => {
        app.use(express.json());
        app.post(
          "/",
          pulsar.publish({ topic: () => topic, allowScalableTopics: true, key: ({ body }) => keyOf(body[0]) }),
        );
        app.get("/", pulsar.sse({ topic: () => topic, allowTopics: [topic] }));
        app.use("/pull", pulsar.pull({ allow: [{ topic, subscription: "s" }] }));
      });
      const pull = async (waitMs: number): Promise<string[]> => {
        const { messages } = (await (await post(`${url}/pull/s?waitMs=${waitMs}`, {})).json()) as {
          messages: { ackId: string; data: string }[];
        };
        await post(`${url}/pull/ack`, { ackIds: messages.map(({ ackId }) => ackId) });
        return messages.map(({ data }) => atob(data));
      };
      const pulled = await pull(0);
      await publish(url, range(0, 6));
      await context.admin.scalableTopics.splitSegment(topic, 0);
      const from = new Date().toISOString();
      await publish(url, range(6, 18));
      const first = await readEvents(`${url}?from=${from}`, 1);
      const rest = await readEvents(url, 11, first.lastEventId);
      expect(byKey(valuesOf([...first.data, ...rest.data]))).toEqual(byKey(range(6, 18)));
      while (pulled.length < 18) pulled.push(...(await pull(5000)));
      expect(valuesOf(pulled).sort((a, b) => a - b)).toEqual(range(0, 18));
    });
  },
  { minVersion: "5.0" },
);

onEachBroker(
  "the command line on a scalable topic",
  (behaviour) => {
    behaviour("produces, reads and consumes across a split, and moves the subscription", async (context) => {
      const topic = await createScalable(context.admin, context.topic);
      const subscription = (verb: string, ...rest: string[]) =>
        cliJson(context, "subscriptions", verb, topic, "a b", ...rest);
      const produce = async (values: number[]): Promise<void> => {
        const input = values.map((n) => `{"key":"${keyOf(n)}","value":"${n}"}\n`).join("");
        expect(await runCli(context, ["produce", topic, "--json"], { input })).toMatchObject({ code: 0 });
      };
      const print = async (...args: string[]) =>
        byKey((await cliJson(context, ...args)).map(({ value }) => Number(value)));
      await produce(range(0, 12));
      await subscription("create");
      await produce(range(12, 24));
      await context.admin.scalableTopics.splitSegment(topic, 0);
      await produce(range(24, 36));
      expect(await print("read", topic)).toEqual(byKey(range(0, 36)));
      expect(await print("consume", topic, "-s", "a b", "--count", "24")).toEqual(byKey(range(12, 36)));
      expect(await subscription("seek", "earliest")).toMatchObject([{ backlog: 36 }]);
      expect(await subscription("clear", "--yes")).toMatchObject([{ backlog: 0 }]);
      await subscription("delete", "--yes");
      expect((await context.admin.scalableTopics.getStats(topic)).subscriptions).toEqual({});
    });
  },
  { minVersion: "5.0" },
);
