import { followEvents } from "@pulsewire/websocket/events";
import { expect, vi } from "vitest";
import type { OwnBroker } from "../../src/broker/broker-adapter.ts";
import { serve } from "../../src/express/serve.ts";
import { subscribe } from "../../src/raw/raw-consumer.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onProfile } from "../../src/suite/on-each-broker.ts";
import { numbered } from "../../src/suite/receiving.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";

const POLL = { timeout: 30_000, interval: 5 };
/** The profile's limit. It deletes each ledger once that is closed. */
const LEDGER_ENTRIES = 10;

/** Opens both kinds of event stream and two WebSocket readers. Each page collects its values and gap codes. */
async function openPages(context: BehaviourContext<OwnBroker>): Promise<string[][]> {
  const { admin, connect, topic } = context;
  await admin.topics.createNonPartitionedTopic(topic);
  const origin = await serve(context, (app, pulsar) => {
    app.get("/own", pulsar.sse({ topic })).get("/shared", pulsar.sse.shared({ topic }));
  });
  const { url, close } = await serveGateway({ client: connect() });
  const closing = new AbortController();
  context.onEnd(close);
  context.onEnd(async () => closing.abort());
  const open = async (kind: string): Promise<string[]> => {
    const seen: string[] = [];
    const onGap = ({ code }: { readonly code: string }): void => void seen.push(code);
    if (kind === "socket") {
      const reader = await connectWebSocket(context, { serviceUrl: url }).createReader({ topic });
      reader.on("gap", onGap);
      await reader.isEndOfTopic();
      void (async () => {
        for await (const { data } of reader) seen.push(Buffer.from(data).toString());
      })().catch(() => {});
      return seen;
    }
    await new Promise<void>((resolve) => {
      void followEvents(`${origin}/${kind}`, {
        signal: closing.signal,
        onMessage: ({ value }) => seen.push(String(value)),
        onGap,
        onStateChange: ({ state }) => state === "ready" && resolve(),
      });
    });
    return seen;
  };
  const pages = await Promise.all(["own", "shared", "socket", "socket"].map(open));
  // The sockets share a reader.
  await expect.poll(async () => Object.keys((await admin.topics.getStats(topic)).subscriptions), POLL).toHaveLength(3);
  return pages;
}

onProfile("a topic that retains nothing", "production", (behaviour) => {
  behaviour("moves a reader's cursor to the last deleted entry", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createNonPartitionedTopic(topic);
    const raw = await context.connectRaw();
    const { consumerId } = await subscribe(raw, topic, { durable: false });
    const producer = await createProducer(raw, topic);
    for (const text of numbered(LEDGER_ENTRIES + 1)) await producer.send(text);
    const ask = () => raw.ask("GET_LAST_MESSAGE_ID", { consumerId }, "GET_LAST_MESSAGE_ID_RESPONSE");
    await expect.poll(ask, POLL).toMatchObject({ consumerMarkDeletePosition: { entryId: LEDGER_ENTRIES - 1 } });
  });

  for (const [kind, size, publishTime] of [
    ["batches larger than the receiver queue", 150, undefined],
    ["old publish times", 1, 1000],
  ] as const) {
    behaviour(`reports no gap to pages that get every message, with ${kind}`, async (context) => {
      const pages = await openPages(context);
      const producer = await createProducer(await context.connectRaw(), context.topic);
      const sent: string[] = [];
      for (let entry = 0; entry < 2.5 * LEDGER_ENTRIES; entry++) {
        const batch = numbered(size).map((text) => `${entry}.${text}`);
        await producer.sendBatch(batch, { metadata: publishTime === undefined ? {} : { publishTime } });
        sent.push(...batch);
        // Apache Pulsar may delete the entry that closes a ledger before it has sent it.
        if (entry % LEDGER_ENTRIES === LEDGER_ENTRIES - 1) await untilLast(pages, sent, 1000).catch(() => {});
        else await untilLast(pages, sent);
      }
      for (const seen of pages) expectGapsOnlyAtLosses(seen, sent);
    });
  }

  behaviour("reports each loss in a burst that spans ledgers", async (context) => {
    const pages = await openPages(context);
    const producer = await createProducer(await context.connectRaw(), context.topic);
    const sent = numbered(3.5 * LEDGER_ENTRIES);
    await Promise.all(sent.map((text) => producer.send(text)));
    await untilLast(pages, sent);
    for (const seen of pages) expect(silentLosses(seen, sent)).toEqual([]);
  });
});

async function untilLast(pages: readonly string[][], sent: readonly string[], timeout = POLL.timeout): Promise<void> {
  await vi.waitUntil(() => pages.every((seen) => seen.at(-1) === sent.at(-1)), { ...POLL, timeout });
}

/** Returns each value that follows a loss without a gap. */
function silentLosses(seen: readonly string[], sent: readonly string[]): string[] {
  return seen.filter(
    (value, at) => value !== "EXPIRED" && seen[at - 1] !== "EXPIRED" && seen[at - 1] !== sent[sent.indexOf(value) - 1],
  );
}

function expectGapsOnlyAtLosses(seen: readonly string[], sent: readonly string[]): void {
  const got = new Set(seen);
  const expected = sent.flatMap((value, at) => (got.has(value) ? value : got.has(sent[at + 1] ?? "") ? "EXPIRED" : []));
  expect(seen).toEqual(expected);
}
