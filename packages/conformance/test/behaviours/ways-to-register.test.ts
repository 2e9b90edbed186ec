// Add a row for every new path that can declare a schema to the broker.
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Controller } from "@nestjs/common";
import { EventPattern, MessagePattern } from "@nestjs/microservices";
import { consumerTopics, PulsarAdmin, producerTopics } from "@pulsewire/admin";
import { applyChanges, planCluster, readCluster } from "@pulsewire/admin/internal";
import { Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import { PulsarClientProxy } from "@pulsewire/nestjs";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { expect } from "vitest";
import { z } from "zod";
import { type CliContext, runCli } from "../../src/cli/run-cli.ts";
import { connectClient } from "../../src/pulsar-client/connect-client.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";

/** What Java registers for a class with an `int` and some strings. */
const javaClass = (...strings: string[]) => ({
  type: "record",
  name: "Order",
  namespace: "shop",
  fields: [
    { name: "quantity", type: "int" },
    ...strings.map((name) => ({ name, type: ["null", "string"], default: null })),
  ],
});
const owner = Schema.json<object>({ definition: javaClass() });
/** BACKWARD would register this, and then refuse the owner's consumers, because its integer is a long. */
const validator = z.object({ quantity: z.int() });
const schema = Schema.json({ validator });
const value = { quantity: 1 };
const json = JSON.stringify(value);

function setUp(context: CliContext, subscription: string) {
  const { topic: name } = context;
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (text: string) => void warnings.push(text) };
  const client = context.connect({ logger });
  const topic = defineTopic({ name, validator });
  const subscribing = { topic, subscription, subscriptionInitialPosition: "Latest" } as const;
  const closing = <T extends { close(): Promise<unknown> }>(resource: T): T => {
    context.onEnd(() => resource.close());
    return resource;
  };
  return {
    context,
    name,
    topic,
    client,
    logger,
    warnings,
    subscribing,
    closing,
    cli: async (args: readonly string[], input = ""): Promise<void> => {
      const { code, stderr } = await runCli(context, args, { input });
      expect(code, stderr).toBe(0);
      warnings.push(stderr);
    },
    /** Serves a route that publishes, a readiness probe, an event stream and a gateway. Returns their origin. */
    serve: async (checkRoutes = false): Promise<string> => {
      const pulsar = closing(createPulsar({ client, logger, connectTimeoutMs: 30_000, attachTimeoutMs: 30_000 }));
      const app = express().post("/", express.json(), pulsar.publish({ topic })).get("/", pulsar.sse({ topic }));
      app.get("/ready", pulsar.readiness({ checkRoutes }));
      const server = app.listen(0, "127.0.0.1");
      context.onEnd(async () => server.close().closeAllConnections());
      pulsar.websocket({ allowTopics: [{ topic, publish: true, subscriptions: "any" }] }).attach(server);
      await once(server, "listening");
      return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    },
    /** Fails a message without a schema version, whose copies get the validator's schema. Returns their last topic. */
    deadLetter: async (): Promise<string> => {
      const retry = { mode: "retryTopic", maxAttempts: 2, minDelayMs: 1 } as const;
      const handler = () => Promise.reject(new Error("failed"));
      await using worker = await client.createWorker({ ...subscribing, retry, handler });
      const moved = new Promise((resolve) => worker.on("deadLetter", resolve));
      await (await client.createProducer({ topic: name })).send({ value: Buffer.from(json) });
      await moved;
      return `${name}-${subscription}-DLQ`;
    },
  };
}

type Way = (parts: ReturnType<typeof setUp>) => Promise<unknown>;

/** These declare the owner's schema. */
const WRITERS: Record<string, Way> = {
  "a producer with a definition": ({ client, topic }) => client.createProducer({ topic }),
  "a producer with a schema": ({ client, name }) => client.createProducer({ topic: name, schema }),
  "a message with a schema": async ({ client, name }) =>
    (await client.createProducer({ topic: name })).send({ value, schema } as never),
  "a request": async ({ client, name, closing }) => {
    const reader = await client.createReader({ topic: name, startMessageId: "latest" });
    const request = defineRequest({ name, validator, reply: z.void() });
    const ended = new AbortController();
    const sent = closing(createCaller({ client })).requestFrom(request, value, { signal: ended.signal });
    await Promise.race([sent, reader.readNext()]).finally(() => ended.abort());
  },
  "a NestJS proxy": ({ client, topic, closing }) => closing(new PulsarClientProxy({ client })).publishTo(topic, value),
  "an Express route": async ({ serve }) => {
    const request = { method: "POST", headers: { "content-type": "application/json" }, body: json };
    expect((await fetch(await serve(), request)).status).toBe(202);
  },
  "the readiness check of a route": async ({ serve }) => {
    const origin = await serve(true);
    await eventually(async () => expect((await fetch(`${origin}/ready`)).status).toBe(200));
  },
  "a page's producer on the gateway": async ({ context, serve, topic }) =>
    (await connectWebSocket(context, { serviceUrl: await serve() }).createProducer({ topic })).send({ value }),
  "plan and apply": async ({ context: { admin }, topic, subscribing, warnings }) => {
    const needs = await readCluster({ api: [producerTopics({ topic }), consumerTopics(subscribing)] });
    const plan = await planCluster(admin, needs, {});
    const changes = plan.changes.filter(({ kind }) => kind === "schema");
    await applyChanges(admin, needs, changes, {}, () => {});
    warnings.push(...(plan.warnings ?? []).filter((text) => !text.includes("In a new environment")));
  },
  "registerDefinition()": ({ context, logger, topic, closing }) =>
    closing(new PulsarAdmin({ serviceUrl: context.broker.adminUrl, logger })).schemas.registerDefinition(topic),
};

/** These register nothing. */
const OTHERS: Record<string, Way> = {
  "a consumer": ({ client, subscribing }) => client.subscribe(subscribing),
  "a reader": ({ client, topic }) => client.createReader({ topic, startMessageId: "latest" }),
  "a table view": ({ client, topic }) => client.createTableView({ topic, requireCompaction: false }),
  "a worker's retries and dead letters, and their replay": async ({ cli, deadLetter }) =>
    cli(["dead-letters", "replay", await deadLetter()]),
  "a consumer's retries and dead letters": async ({ client, name, subscribing }) => {
    const consumer = await client.subscribe({ ...subscribing, subscriptionType: "Shared", retryEnable: true });
    const producer = await client.createProducer({ topic: name, schema: owner });
    // The first message gives both topics the owner's schema, and the second brings the validator's.
    for (const message of [{ value }, { value: Buffer.from(json), schema: Schema.bytes }]) {
      await producer.send(message as never);
      await consumer.reconsumeLater(await consumer.receive(), 0);
      await consumer.deadLetter(await consumer.receive());
    }
  },
  "a NestJS handler, and a reply": async ({ context, client, name, topic, subscribing, closing }) => {
    const request = defineRequest({ name: context.newTopic(), validator, reply: validator });
    @Controller()
    class Service {
      @EventPattern(topic)
      listen(): void {}
      @MessagePattern(request)
      answer(): unknown {
        return value;
      }
    }
    const { app } = await startNestService(context, [Service], { client, subscription: subscribing.subscription });
    await closing(createCaller({ client, replyTopic: name })).requestFrom(request, value);
    await app.close();
  },
  "an event stream": async ({ serve }) => {
    const response = await fetch(await serve());
    expect(response.status).toBe(200);
    await response.body?.cancel();
  },
  "a page's consumer on the gateway": async ({ context, serve, subscribing: { topic, subscription } }) =>
    connectWebSocket(context, { serviceUrl: await serve() }).subscribe({ topic, subscription }),
  "a page on the broker's WebSocket service": async ({ context, topic }) =>
    (await connectWebSocket(context).createProducer({ topic })).send({ value }),
  "the drop-in's consumer": ({ context, name, subscribing: { subscription } }) => {
    const schema = { schemaType: "Json", schema: JSON.stringify(javaClass("note")) } as const;
    return connectClient(context).subscribe({ topic: name, subscription, schema });
  },
  "Schema.autoProduceBytes": ({ client, name }) =>
    client.createProducer({ topic: name, schema: Schema.autoProduceBytes }),
  "pulsewire produce": ({ cli, name }) => cli(["produce", name, json]),
};

/** These register the schema that the user has chosen, if the strategy allows it. */
const EXPLICIT: Record<string, Way> = {
  "a producer with avroDefinition": ({ client, name }) =>
    client.createProducer({ topic: defineTopic({ name, validator, avroDefinition: javaClass("a") }) }),
  "the drop-in's producer": ({ context, name }) => {
    const schema = { schemaType: "Json", schema: JSON.stringify(javaClass("b")) } as const;
    return connectClient(context).createProducer({ topic: name, schema });
  },
  "pulsewire schemas create": ({ cli, name }) =>
    cli(["schemas", "create", name, "--type", "json"], JSON.stringify(javaClass("c"))),
  "createSchema()": ({ context, name }) => context.admin.schemas.createSchema(name, schema),
};

onEachBroker("the paths that can register a schema", (behaviour) => {
  behaviour("keep the owner's schema, unless the user passes another", async (context) => {
    const { admin, namespace, topic } = context;
    const path = `/admin/v2/namespaces/${namespace}/schemaCompatibilityStrategy`;
    await admin.request("PUT", path, { body: "BACKWARD" });
    await eventually(async () => expect(await admin.request("GET", path)).toBe("BACKWARD"));
    await context.connect().createProducer({ topic, schema: owner });
    const countVersions = async (): Promise<number> => (await admin.schemas.getAllSchemas(topic)).length;
    const groups = [
      [WRITERS, { added: 0, warnings: [] }],
      [OTHERS, { added: 0, warnings: [] }],
      [EXPLICIT, { added: 1, warnings: [] }],
    ] as const;
    let count = 0;
    for (const [ways, expected] of groups) {
      for (const [title, way] of Object.entries(ways)) {
        const before = await countVersions();
        const parts = setUp(context, `s${count++}`);
        await way(parts);
        const warnings = parts.warnings.filter((text) => /schema/i.test(text));
        expect.soft({ added: (await countVersions()) - before, warnings }, title).toEqual(expected);
      }
      if (expected.added === 0)
        await (await context.connect().subscribe({ topic, subscription: "owner", schema: owner })).close();
    }
  });
});
