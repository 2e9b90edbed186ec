import { once } from "node:events";
import { Agent, createServer, type IncomingMessage, request, type Server } from "node:http";
import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Logger } from "@nestjs/common";
import type { EmbeddedBroker } from "@pulsewire/broker";
import { DeadLetterError, type Message, type ProducerOptions, type PulsarClient } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import { PulsarClientProxy } from "@pulsewire/nestjs";
import { defineTopic } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import express from "express";
import { z } from "zod";
import { connectTo } from "../simulation/http-connection.ts";
import type { Link } from "./link.ts";

const validator = z.object({ call: z.int(), text: z.string() });
export type Reading = z.infer<typeof validator>;
export const readings = defineTopic({ name: "readings", validator });

/** The surroundings of one sender. */
export interface Stage {
  readonly broker: EmbeddedBroker;
  readonly link: Link;
  /** Reaches the broker through the link. */
  readonly client: PulsarClient;
  /** Reaches the broker directly. */
  readonly nearClient: PulsarClient;
}

/** Starts a sender with default options. Its function resolves once a reading is confirmed. */
export type Sender = (stage: Stage) => Promise<(value: Reading) => Promise<unknown>>;

function producer(
  options: Pick<ProducerOptions<Reading>, "chunkingEnabled" | "chunkMaxMessageSizeBytes"> = {},
): Sender {
  return async ({ client }) => {
    const created = await client.createProducer({ topic: readings, ...options });
    return (value) => created.send({ value });
  };
}

/** A reading counts as confirmed once its copy is stored, and the worker has acknowledged all originals. */
function worker(error: Error, copies: string): Sender {
  return async ({ broker, client, nearClient }) => {
    await client.createWorker({
      topic: readings,
      subscription: "copier",
      concurrency: 100,
      handler: (_value, { message }) => {
        if (error instanceof DeadLetterError || message.properties["RECONSUMETIMES"] === undefined) throw error;
      },
    });
    const copied = new Set<number>();
    const messageListener = ({ value }: Message<Reading>): void => void copied.add(Number(value?.call));
    await nearClient.subscribe({ topic: readings.named(copies), subscription: "archive", messageListener });
    const source = await nearClient.createProducer({ topic: readings });
    const backlog = (): number => broker.topics.get(readings.name).subscription("copier").backlog;
    return async (value) => {
      await source.send({ value });
      while (!copied.has(value.call) || backlog() > 0) await sleep(500);
    };
  };
}

async function webSocketProducer(gatewayClient: PulsarClient, connect: (server: Server) => Socket): ReturnType<Sender> {
  const server = createServer();
  createPulsar({ client: gatewayClient })
    .websocket({ allowTopics: [{ topic: readings, publish: true }] })
    .attach(server);
  const agent = Object.assign(new Agent(), { createConnection: () => connect(server) });
  const client = new PulsarWebSocketClient({ serviceUrl: "ws://127.0.0.1", agent });
  const created = await client.createProducer({ topic: readings });
  return (value) => created.send({ value });
}

export const senders = {
  producer: producer(),
  "16 partitions": (stage) => {
    stage.broker.createPartitionedTopic(readings, 16);
    return producer()(stage);
  },
  "16 partitions with keys": async ({ broker, client }) => {
    broker.createPartitionedTopic(readings, 16);
    const created = await client.createProducer({ topic: readings });
    return (value) => created.send({ value, key: `sensor-${value.call}` });
  },
  chunks: producer({ chunkingEnabled: true, chunkMaxMessageSizeBytes: 32_000 }),
  "Express route": async ({ client }) => {
    const server = createServer(express().use(express.json(), createPulsar({ client }).publish({ topic: readings })));
    const headers = { "Content-Type": "application/json" };
    return async (value) => {
      const sent = request({ method: "POST", headers, createConnection: () => connectTo(server) });
      const [response] = (await once(sent.end(JSON.stringify(value)), "response")) as [IncomingMessage];
      response.resume();
      if (Number(response.statusCode) >= 300) throw new Error(`the route returned ${response.statusCode}`);
    };
  },
  "NestJS proxy": async ({ client }) => {
    Logger.overrideLogger(false);
    const proxy = new PulsarClientProxy({ client });
    return (value) => proxy.publishTo(readings, value);
  },
  "worker's retries": worker(new Error("failed"), "readings-copier-RETRY"),
  "worker's dead letters": worker(new DeadLetterError("invalid"), "readings-copier-DLQ"),
  gateway: ({ client }) => webSocketProducer(client, connectTo),
  "WebSocket client": ({ link, nearClient }) =>
    webSocketProducer(nearClient, (server) => {
      const [near, far] = link.connect();
      server.emit("connection", far);
      return near;
    }),
  /** The only sender whose link is narrow on the way from the broker. */
  "broker to a worker": async ({ client, nearClient }) => {
    const handled = new Set<number>();
    await client.createWorker({ topic: readings, subscription: "shop", handler: ({ call }) => handled.add(call) });
    const source = await nearClient.createProducer({ topic: readings });
    return async (value) => {
      await source.send({ value });
      while (!handled.has(value.call)) await sleep(500);
    };
  },
} satisfies Record<string, Sender>;
