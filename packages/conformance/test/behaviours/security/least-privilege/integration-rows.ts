import { Controller, Logger } from "@nestjs/common";
import { passCredentials } from "@pulsewire/gateway";
import { PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { Deferred } from "@pulsewire/protocol/internal";
import express from "express";
import { finalize, firstValueFrom, interval, type Observable } from "rxjs";
import { beforeAll, expect, vi } from "vitest";
import type { OwnBroker } from "../../../../src/broker/broker-adapter.ts";
import { runCli } from "../../../../src/cli/run-cli.ts";
import { readEvents } from "../../../../src/express/event-stream.ts";
import { post, serve } from "../../../../src/express/serve.ts";
import { backlogOf } from "../../../../src/suite/backlog.ts";
import { connectNestClient, squaresController, startNestService } from "../../../../src/suite/nest-service.ts";
import type { DeclareBehaviour } from "../../../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../../../src/suite/web-socket.ts";
import { serveGateway } from "../../../../src/websocket/serve-gateway.ts";
import { row, Scene } from "./scene.ts";

/** Runs a command as the scene's role, and throws its error output if it fails. */
export async function command({ context, role }: Scene, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await runCli(context, args, { env: { PULSAR_TOKEN: context.broker.token(role) } });
  if (code !== 0) throw new Error(`${args.join(" ")}: ${stderr}${stdout}`);
  return stdout;
}

/** Tests what the gateway, NestJS, Express and the command line need. */
export function integrationRows(behaviour: DeclareBehaviour<OwnBroker>): void {
  row(behaviour, "the WebSocket gateway", (scene) => {
    const { context, subscription } = scene;
    const [written, consumed, read] = [scene.topic("written"), scene.topic("consumed"), scene.topic("read")];
    return {
      topics: [
        { topic: written, grants: ["produce"] },
        { topic: consumed, subscription, grants: ["consume"] },
        { topic: read, grants: ["consume"] },
      ],
      // Sessions get the broker's own text, as from Pulsar's WebSocket service.
      denial: /rejected the (producer|consumer|reader) with status 403/u,
      run: async () => {
        const { url, close } = await serveGateway({
          client: passCredentials({ serviceUrl: context.broker.serviceUrl }),
        });
        context.onEnd(close);
        const client = connectWebSocket(context, {
          serviceUrl: url.replace(/^http/u, "ws"),
          token: context.broker.token(scene.role),
        });
        await (await client.createProducer({ topic: written })).send({ value: Buffer.from("tea") });
        const consumer = await client.subscribe({ topic: consumed, subscription });
        const reader = await client.createReader({ topic: read });
        for (const topic of [consumed, read]) await scene.publish(topic, "tea");
        await consumer.acknowledge(await consumer.receive());
        await reader.readNext();
      },
    };
  });

  // Nest's logger is global, so its errors go to the scene whose role they name.
  const services = new Set<Scene>();
  beforeAll(() => {
    const spy = vi.spyOn(Logger.prototype, "error").mockImplementation((text: unknown) => {
      for (const scene of services) if (String(text).includes(scene.role)) scene.fail(String(text));
    });
    return () => spy.mockRestore();
  });

  row(behaviour, "NestJS events", (scene) => {
    services.add(scene);
    const { context, subscription, namespace } = scene;
    const topic = scene.topic("orders");
    @Controller()
    class Orders {
      @PulsarEvent(topic)
      onOrder(): void {
        throw new Error("unusable");
      }
    }
    return {
      topics: [
        { topic, subscription, grants: ["produce", "consume"] },
        { topic: `${topic}-${subscription}-RETRY`, subscription, grants: ["produce", "consume"] },
        { topic: `${topic}-${subscription}-DLQ`, subscription, grants: ["produce", "consume"] },
      ],
      run: async () => {
        const retry = { maxAttempts: 2, minDelayMs: 1 };
        const { app, server } = await startNestService(context, [Orders], {
          client: scene.settings(),
          subscription,
          namespace,
          retry,
        });
        const stored = new Deferred<unknown>();
        server.on("deadLetter", (event) => stored.resolve(event));
        await firstValueFrom(connectNestClient(context, { client: scene.settings() }).emit(topic, 7));
        try {
          await Promise.race([stored.promise, scene.failure.promise]);
        } finally {
          await app.close();
        }
      },
    };
  });

  row(behaviour, "NestJS requests", (scene) => {
    const { context, subscription, namespace } = scene;
    services.add(scene);
    const caller = new Scene(context, namespace);
    const [topic, replyTopic] = [scene.topic("squares"), caller.topic("replies")];
    const replySubscription = caller.subscription;
    return {
      topics: [
        { topic, subscription, grants: ["consume"] },
        { topic, grants: ["produce"], role: caller.role },
        { topic: replyTopic, grants: ["consume"], role: caller.role },
        { topic: replyTopic, grants: ["produce"] },
      ],
      run: async () => {
        await startNestService(context, [squaresController(topic)], {
          client: scene.settings(),
          subscription,
          namespace,
        });
        const proxy = connectNestClient(context, { client: caller.settings(), replyTopic, replySubscription });
        expect(await firstValueFrom(proxy.send(topic, 3))).toBe(9);
      },
    };
  });

  behaviour("ends a NestJS reply stream with the documented grants on the control topic", async (context) => {
    const scene = new Scene(context, await Scene.createNamespace(context));
    const { subscription, namespace } = scene;
    const caller = new Scene(context, namespace);
    const [topic, replyTopic] = [scene.topic("ticks"), caller.topic("replies")];
    const control = { topic: `non-persistent://${namespace}/${subscription}-control`, partitions: 1 };
    await scene.create({ topic, subscription, grants: ["consume"] });
    await scene.create({ topic: replyTopic, grants: ["produce"] });
    await scene.create({ ...control, grants: ["consume"] });
    await caller.create({ topic, grants: ["produce"] });
    await caller.create({ topic: replyTopic, subscription: caller.subscription, grants: ["consume"] });
    await caller.create({ ...control, grants: ["produce"] });
    const cancelled = new Deferred<void>();
    @Controller()
    class Ticks {
      @PulsarRequest(topic)
      ticks(): Observable<number> {
        return interval(50).pipe(finalize(() => cancelled.resolve()));
      }
    }
    await startNestService(context, [Ticks], { client: scene.settings(), subscription, namespace });
    const options = {
      client: caller.settings(),
      replyTopic,
      replySubscription: caller.subscription,
      requestTimeoutMs: 600_000,
    };
    await firstValueFrom(connectNestClient(context, options).send(topic, 1));
    await cancelled.promise;
    const subscriptions = await context.admin.topics.getSubscriptions(replyTopic);
    expect(subscriptions.filter((name) => !name.includes("replies-"))).toEqual([caller.subscription]);
  });

  row(behaviour, "Express routes", (scene) => {
    const { context, subscription, logger } = scene;
    const [written, streamed, pulled] = [scene.topic("written"), scene.topic("streamed"), scene.topic("pulled")];
    return {
      topics: [
        { topic: written, grants: ["produce"] },
        { topic: streamed, grants: ["consume"] },
        { topic: pulled, subscription, grants: ["consume"] },
      ],
      run: async () => {
        const build: Parameters<typeof serve>[1] = (app, pulsar) => {
          app.use(express.json());
          app.post("/", pulsar.publish({ topic: written }));
          app.get("/own", pulsar.sse({ topic: streamed }));
          app.get("/shared", pulsar.sse.shared({ topic: streamed }));
          app.use("/pull", pulsar.pull({ allow: [{ topic: pulled, subscription }] }));
          app.get("/ready", pulsar.readiness());
        };
        const url = await serve(context, build, { clientOptions: scene.settings(), logger });
        expect((await post(url, [1])).status).toBe(202);
        for (const path of ["own", "shared"]) {
          expect((await readEvents(`${url}/${path}`, 1, "", () => scene.publish(streamed, "tea"))).data).toEqual([
            "tea",
          ]);
        }
        await scene.publish(pulled, "tea");
        const response = await post(`${url}/pull/${subscription}?waitMs=20000&max=1`, {});
        expect(await response.json()).toMatchObject({ messages: [{}] });
        expect((await fetch(`${url}/ready`)).status).toBe(200);
      },
    };
  });

  row(behaviour, "the commands that only read", (scene) => {
    const topic = scene.topic("orders");
    return {
      topics: [{ topic, grants: ["consume"] }],
      run: async () => {
        await command(scene, "read", topic);
        await command(scene, "topics", "show", topic);
        await command(scene, "subscriptions", "list", topic);
        await command(scene, "dead-letters", "list", topic);
        await command(scene, "perf", "consume", topic, "--duration", "100ms");
      },
    };
  });

  behaviour(
    "replays dead letters only with the documented grants, and never to other subscriptions",
    async (context) => {
      const scene = new Scene(context, await Scene.createNamespace(context));
      const { subscription } = scene;
      const topic = scene.topic("orders");
      const [retries, holder] = [`${topic}-${subscription}-RETRY`, `${topic}-${subscription}-DLQ`];
      await scene.create({ topic: holder, subscription, grants: ["consume"] });
      await scene.create({ topic: retries, subscription });
      await scene.create({ topic, subscription });
      await scene.create({ topic, subscription: `${scene.role}-other` });
      const producer = await context.connect(scene.settings("admin")).createProducer({ topic: holder });
      await producer.send({ value: Buffer.from("tea"), properties: { REAL_TOPIC: topic } });
      const replay = () => command(scene, "dead-letters", "replay", holder);
      await expect(replay()).rejects.toThrow(/cannot check which subscriptions.*--all-subscriptions/u);
      await scene.create({ topic, grants: ["consume"] });
      await expect(replay()).rejects.toThrow(/needs produce and consume on the retry topic.*--all-subscriptions/u);
      await scene.create({ topic: retries, grants: ["consume"] });
      await expect(replay()).rejects.toThrow(/grant .*"produce"/u);
      await scene.create({ topic: retries, grants: ["produce", "consume"] });
      expect(await replay()).toContain('"replayed":1');
      expect(await backlogOf(context, retries, subscription)).toBe(1);
    },
  );
}
