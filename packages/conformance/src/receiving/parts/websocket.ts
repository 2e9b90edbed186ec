import { type PulsarWebSocketClient, Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import { eventually } from "../../suite/eventually.ts";
import { connectWebSocket } from "../../suite/web-socket.ts";
import { serveGateway } from "../../websocket/serve-gateway.ts";
import { type Part, type PartSetup, waitingForFirstMessage } from "../part.ts";
import { DURABLE, receiveAll } from "./receive-all.ts";

async function connect({ context, client, seen }: PartSetup): Promise<PulsarWebSocketClient> {
  const { url, close } = await serveGateway({ client, logger: seen.logger });
  context.onEnd(close);
  return connectWebSocket(context, { serviceUrl: url, logger: seen.logger, backoff: { initialMs: 100, maxMs: 500 } });
}

async function read(setup: PartSetup, page: PulsarWebSocketClient): Promise<void> {
  const { topic, seen } = setup;
  const reader = await page.createReader({ topic, schema: Schema.string });
  reader.on("gap", seen.onGap);
  // The reply follows the report of the start.
  await reader.isEndOfTopic();
  receiveAll(setup, async () => seen.onValue((await reader.readNext()).value));
}

async function openSharedReader(setup: PartSetup): Promise<void> {
  const { context, client, topic } = setup;
  const page = await connect(setup);
  const other = await page.createReader({ topic });
  receiveAll(setup, () => other.readNext());
  await read(setup, page);
  const [partition = topic] = await client.getPartitionsForTopic(topic);
  await eventually(async () => {
    expect(Object.keys((await context.admin.topics.getStats(partition)).subscriptions)).toHaveLength(1);
  });
}

export const webSocketParts: readonly Part[] = [
  {
    name: "WebSocket consumer",
    kind: "durable",
    open: async (setup) => {
      const page = await connect(setup);
      const consumer = await page.subscribe({ topic: setup.topic, schema: Schema.string, ...DURABLE });
      receiveAll(setup, async () => {
        const message = await consumer.receive();
        setup.seen.onValue(message.value);
        await consumer.acknowledge(message);
      });
    },
  },
  { name: "WebSocket reader", kind: "page", open: async (setup) => await read(setup, await connect(setup)) },
  { name: "shared WebSocket reader", kind: "page", open: openSharedReader },
  waitingForFirstMessage({ name: "shared WebSocket reader", kind: "page", open: openSharedReader }),
];
