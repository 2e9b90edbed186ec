import type { ProducerOptions } from "@pulsewire/client";
import type { ExpressPulsar } from "@pulsewire/express";
import { followEvents } from "@pulsewire/websocket/events";
import { Router } from "express";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { serve } from "../../src/express/serve.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered } from "../../src/suite/receiving.ts";

const POLL = { timeout: 30_000, interval: 5 };
const BATCH = { batchingMaxMessages: 2, batchingMaxPublishDelayMs: 10_000 };

/** A shared route gets a partitioned topic. Each page reaches a new route, as after a deployment. */
async function setUp(context: BehaviourContext<BrokerUnderTest>, isShared: boolean, topic = context.topic) {
  const { admin, broker, connect, namespace } = context;
  // Only the test deletes messages.
  await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  if (isShared) await admin.topics.createPartitionedTopic(topic, 2);
  const partition = isShared ? `${topic}-partition-1` : topic;
  const proxy = await context.startProxy();
  const client = connect();
  const send = async (values: string[], options: Partial<ProducerOptions> = {}): Promise<void> => {
    await using producer = await client.createProducer({ topic: partition, ...options });
    await Promise.all(values.map((value) => producer.send({ value: Buffer.from(value) })));
  };
  const deleteMessages = async (): Promise<void> => {
    // Apache Pulsar keeps the open ledger.
    if (broker.name !== "embedded") await admin.topics.unload(partition);
    const url = `${broker.adminUrl}/admin/v2/${partition.replace("://", "/")}/truncate`;
    expect((await fetch(url, { method: "DELETE" })).ok).toBe(true);
  };
  const server = { serviceUrl: proxy.serviceUrl, clientOptions: { backoff: { initialMs: 5, maxMs: 20 } } };
  const router = Router();
  let pulsar: ExpressPulsar;
  const origin = await serve(
    context,
    (app, created) => {
      app.use(router);
      pulsar = created;
    },
    server,
  );
  const route = (extra: { maxAgeMs?: number; filter?: () => Promise<boolean> } = {}): string => {
    const path = `/${router.stack.length}`;
    const options = { topic, receiverQueueSize: 2, ...extra };
    router.get(path, isShared ? pulsar.sse.shared({ ...options, maxHistoryMessages: 2 }) : pulsar.sse(options));
    return origin + path;
  };
  const open = async (lastEventId = "", url = route()) => {
    const [seen, ids, states]: [unknown[], string[], string[]] = [[], [], []];
    const closing = new AbortController();
    context.onEnd(async () => closing.abort());
    void followEvents(url, {
      lastEventId,
      signal: closing.signal,
      onMessage: ({ value, id }) => [seen.push(value), ids.push(id)],
      onGap: ({ code }) => seen.push(code),
      onStateChange: ({ state }) => states.push(state),
    });
    await expect.poll(() => states, POLL).toContain("ready");
    return { seen, ids, sees: (...all: string[]) => expect.poll(() => seen, POLL).toEqual(all) };
  };
  /** Returns the id with which a short visit ends. */
  const visit = async (query: string): Promise<string | undefined> =>
    /.*\nid: (\S+)/s.exec(await (await fetch(`${route({ maxAgeMs: 1 })}?${query}`)).text())?.[1];
  const withoutBroker = async (action: () => Promise<void>): Promise<void> => {
    proxy.refuse(true);
    proxy.cutAll();
    await action();
    proxy.refuse(false);
  };
  return { partition, send, deleteMessages, route, open, visit, withoutBroker };
}

for (const isShared of [false, true]) {
  onEachBroker(
    isShared ? "a shared event stream" : "an event stream",
    (behaviour) => {
      for (const from of ["latest", "earliest", "2020-01-01"]) {
        behaviour(`reports deleted messages of a partition that was empty, from ${from}`, async (context) => {
          const { open, visit, send, deleteMessages } = await setUp(context, isShared);
          const id = await visit(`from=${from}`);
          await send(["lost"]).then(deleteMessages);
          const early = await open(id);
          await early.sees("EXPIRED");
          const told = await open(await visit(`lastEventId=${id}`));
          const fresh = await open(await visit(`from=${from}`));
          await send(["kept"]);
          for (const page of [early, await open(id)]) await page.sees("EXPIRED", "kept");
          for (const page of [told, fresh]) await page.sees("kept");
        });
      }

      behaviour("reports a deleted batch only to a page that lacks a part of it", async (context) => {
        const { open, send, deleteMessages } = await setUp(context, isShared);
        const live = await open();
        await send(["a", "b"], BATCH);
        await live.sees("a", "b");
        await deleteMessages();
        const [inside, after] = [await open(live.ids[0]), await open(live.ids[1])];
        await send(["c"]);
        await inside.sees("EXPIRED", "c");
        await after.sees("c");
      });

      behaviour("reports what was deleted while the server had no broker", async (context) => {
        const { open, send, deleteMessages, withoutBroker } = await setUp(context, isShared);
        const { sees } = await open();
        await withoutBroker(() => send(["one"]));
        await sees("one");
        await withoutBroker(() =>
          send(["lost"])
            .then(deleteMessages)
            .then(() => send(["kept"])),
        );
        await sees("one", "EXPIRED", "kept");
        await withoutBroker(() => send(["lost"]).then(deleteMessages));
        await sees("one", "EXPIRED", "kept", "EXPIRED");
      });

      behaviour("reports what was deleted ahead of a slow page", async (context) => {
        const { open, route, send, deleteMessages } = await setUp(context, isShared);
        let release: ((isSent: boolean) => void) | undefined;
        const released = new Promise<boolean>((resolve) => (release = resolve));
        const { seen } = await open("", route({ filter: () => released }));
        await send(numbered(20), { batchingEnabled: false }).then(deleteMessages);
        await send(["kept"]);
        release?.(true);
        await expect.poll(() => seen.slice(-2), POLL).toEqual(["EXPIRED", "kept"]);
      });

      behaviour("reports interleaved chunks only if their message is missing", async (context) => {
        const { open, send, partition } = await setUp(context, isShared);
        const live = await open();
        const producer = await createProducer(await context.connectRaw(), partition);
        for (const word of ["b0", "a0", "b1", "a1", "a2", "c0", "b2", "c1", "c2"]) {
          const metadata = {
            uuid: word.charAt(0),
            chunkId: Number(word[1]),
            numChunksFromMsg: 3,
            totalChunkMsgSize: 3,
          };
          await producer.send(metadata.uuid, { metadata });
        }
        await live.sees("aaa", "bbb", "ccc");
        await send(["next"]);
        await (await open(live.ids[0])).sees("UNREADABLE", "ccc", "next");
        await (await open(live.ids[2])).sees("next");
      });

      behaviour("reports no gap between two stored ledgers", async (context) => {
        const { open, send, partition, withoutBroker } = await setUp(context, isShared);
        await send(["old"]);
        const { sees } = await open();
        await withoutBroker(() => context.admin.topics.unload(partition).then(() => send(["new"])));
        await sees("new");
      });

      behaviour("reports that the server lost the broker of a non-persistent topic", async (context) => {
        const { open, send, withoutBroker } = await setUp(context, isShared, `non-${context.topic}`);
        const { sees } = await open();
        await withoutBroker(() => send(["lost"]));
        await sees("UNKNOWN_POSITION");
      });
    },
    { tags: () => (isShared ? ["long"] : ["long-on-pulsar"]) },
  );
}
