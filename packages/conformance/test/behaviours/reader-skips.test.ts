// @module-tag long-on-pulsar
import { Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import type { Reader } from "@pulsewire/client";
import { getReaderToken, PulsarModule } from "@pulsewire/nestjs";
import Pulsar from "@pulsewire/pulsar-client";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { runCli } from "../../src/cli/run-cli.ts";
import { connectClient } from "../../src/pulsar-client/connect-client.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";

type Context = BehaviourContext<BrokerUnderTest>;

/** `seen` gets the values and the codes of rejected reads, and `warnings` the codes that `logger` gets. */
function sceneOf(context: Context) {
  const seen: unknown[] = [];
  const warnings: unknown[] = [];
  const warn = (_: string, fields?: { code?: unknown }): void => void (fields?.code && warnings.push(fields.code));
  const logger = { debug() {}, info() {}, warn, error: warn };
  const see = ({ data }: { data: Uint8Array }): void => void seen.push(Buffer.from(data).toString());
  const drain = async (reader: Reader<Uint8Array>): Promise<void> => {
    while (await reader.hasMessageAvailable())
      await reader.readNext().then(see, (error: unknown) => seen.push((error as { code: string }).code));
  };
  const start = { topic: context.topic, startMessageId: "earliest" } as const;
  return { context, seen, warnings, logger, see, drain, start, client: context.connect({ logger }) };
}

const REJECTS = { seen: ["a", "INVALID_MESSAGE", "b"], warnings: [] };
const WARNS = { seen: ["a", "b"], warnings: ["PULSEWIRE_SKIPPED_MESSAGE"] };
const CONTINUES = { seen: ["a", "b"], warnings: [] };

const PATHS: [string, object, (scene: ReturnType<typeof sceneOf>) => Promise<unknown>][] = [
  ["rejects one read", REJECTS, async ({ client, start, drain }) => drain(await client.createReader(start))],
  [
    "rejects one read of several topics",
    REJECTS,
    async ({ client, context, drain }) =>
      drain(await client.createReader({ topics: [context.topic, context.newTopic()], startMessageId: "earliest" })),
  ],
  [
    "rejects one read with key hash ranges",
    REJECTS,
    async ({ client, start, drain }) =>
      drain(await client.createReader({ ...start, keyHashRanges: [{ start: 0, end: 65_535 }] })),
  ],
  [
    "rejects one read of a reader from forFeature()",
    REJECTS,
    async ({ context, client, start, drain }) => {
      @Module({ imports: [PulsarModule.forRoot({ client }), PulsarModule.forFeature([{ reader: start }])] })
      class AppModule {}
      const app = await NestFactory.createApplicationContext(AppModule, { logger: false, abortOnError: false });
      context.onEnd(() => app.close());
      await drain(app.get<Reader<Uint8Array>>(getReaderToken(start.topic)));
    },
  ],
  [
    "rejects no read with a skipListener",
    CONTINUES,
    async ({ client, start, drain }) => drain(await client.createReader({ ...start, skipListener() {} })),
  ],
  ["warns a readerListener", WARNS, ({ client, start, see }) => client.createReader({ ...start, readerListener: see })],
  [
    "warns a consumer",
    WARNS,
    ({ client, start, see }) => client.subscribe({ topic: start.topic, subscription: "keeper", messageListener: see }),
  ],
  [
    "rejects no read of the drop-in",
    CONTINUES,
    async ({ context, start, see }) => {
      const reader = await connectClient(context).createReader({
        ...start,
        startMessageId: Pulsar.MessageId.earliest(),
      });
      while (reader.hasNext()) see({ data: (await reader.readNext(20_000)).getData() });
    },
  ],
  [
    "is a gap for a WebSocket reader",
    { seen: ["a", "UNREADABLE", "b"], warnings: [] },
    async ({ context, client, logger, start, see, seen }) => {
      const { url, close } = await serveGateway({ client });
      context.onEnd(close);
      const reader = await connectWebSocket(context, { serviceUrl: url.replace("http", "ws"), logger }).createReader(
        start,
      );
      reader.on("gap", ({ code }) => seen.push(code));
      see(await reader.readNext());
      see(await reader.readNext());
    },
  ],
  [
    "is logged by a WebSocket reader without a listener",
    { seen: ["a", "b"], warnings: ["PULSEWIRE_GAP"] },
    async ({ context, client, logger, start, see }) => {
      const { url, close } = await serveGateway({ client });
      context.onEnd(close);
      const pages = connectWebSocket(context, { serviceUrl: url.replace("http", "ws"), logger });
      const reader = await pages.createReader(start);
      see(await reader.readNext());
      see(await reader.readNext());
    },
  ],
  [
    "is named by `pulsewire read`, which continues",
    CONTINUES,
    async ({ context, seen }) => {
      const { code, stdout, stderr } = await runCli(context, ["read", context.topic, "--json"]);
      expect([code, stderr]).toEqual([0, expect.stringMatching(/warning: .*entry \d+:1 cannot be read/)]);
      for (const line of stdout.trim().split("\n")) seen.push((JSON.parse(line) as { value: unknown }).value);
    },
  ],
];

onEachBroker("a damaged entry between two messages", (behaviour) => {
  for (const [name, expected, read] of PATHS) {
    behaviour(name, async (context) => {
      const scene = sceneOf(context);
      await keepMessages(context.connect(), context.topic);
      const producer = await createProducer(await context.connectRaw(), context.topic);
      await producer.send("a");
      await producer.send("not zlib", { metadata: { compression: 2, uncompressedSize: 100 } });
      await producer.send("b");
      await read(scene);
      await eventually(async () => expect({ seen: scene.seen, warnings: scene.warnings }).toEqual(expected));
    });
  }
});
