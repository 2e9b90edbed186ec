import { setTimeout as sleep } from "node:timers/promises";
import { type Consumer, PulsarClient } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { EmbeddedBroker } from "../../src/index.ts";
import { logFiles } from "../../src/storage/file/log-files.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import { CursorStore } from "../../src/subscription/cursor/cursor-store.ts";
import { systemClock } from "../../src/util/clock.ts";
import { createFolder } from "../fixtures/folder.ts";
import { copyFolder } from "../storage/file/file-fixture.ts";

const TOPIC = "/admin/v2/persistent/public/default/t";

interface Parts {
  readonly client: PulsarClient;
  readonly consumer: Consumer<Uint8Array>;
  readonly admin: (method: string, path: string) => Promise<unknown>;
}

async function start(dataDir: string): Promise<EmbeddedBroker> {
  const broker = await EmbeddedBroker.start({ dataDir, fsync: false });
  onTestFinished(() => broker.close());
  return broker;
}

it.each<[string, (parts: Parts) => Promise<unknown>, Record<string, number>]>([
  ["acknowledgement", async ({ consumer }) => consumer.acknowledge(await consumer.receive()), { s: 1 }],
  [
    "cumulative acknowledgement",
    async ({ consumer }) => consumer.acknowledgeCumulative(await consumer.receive()),
    { s: 1 },
  ],
  [
    "subscribe",
    ({ client }) => client.subscribe({ topic: "t", subscription: "new", subscriptionInitialPosition: "Latest" }),
    { s: 2, new: 0 },
  ],
  ["unsubscribe", ({ consumer }) => consumer.unsubscribe(), {}],
  ["skip", ({ admin }) => admin("POST", "s/skip/1"), { s: 1 }],
  ["reset", ({ admin }) => admin("POST", `s/resetcursor/${Date.now() + 60_000}`), { s: 0 }],
])("keeps a confirmed %s after a crash", async (_, change, backlogs) => {
  const dataDir = createFolder();
  const { serviceUrl, webServiceUrl } = await start(dataDir);
  const client = new PulsarClient({ serviceUrl, logger: silentLogger });
  onTestFinished(() => client.close());
  const consumer = await client.subscribe({ topic: "t", subscription: "s", ackReceiptEnabled: true });
  const producer = await client.createProducer({ topic: "t", batchingEnabled: false });
  for (const text of ["a", "b"]) await producer.send({ value: Buffer.from(text) });
  // On a slow disk, a response that does not wait for its write arrives first.
  const real = { ...logFiles };
  logFiles.write = (...args) => sleep(30).then(() => real.write(...args));
  const admin: Parts["admin"] = (method, path) => fetch(`${webServiceUrl}${TOPIC}/subscription/${path}`, { method });
  await change({ client, consumer, admin }).finally(() => Object.assign(logFiles, real));
  const recovered = await start(copyFolder(dataDir));
  const response = await fetch(`${recovered.webServiceUrl}${TOPIC}/stats`);
  const { subscriptions } = (await response.json()) as { subscriptions: Record<string, { msgBacklog: number }> };
  const found = Object.entries(subscriptions).map(([name, { msgBacklog }]) => [name, msgBacklog]);
  expect(Object.fromEntries(found)).toEqual(backlogs);
});

it("writes a cursor once for many receipts, also after a failed write", async () => {
  const { metadata } = new MemoryStorage(1024);
  const document = vi.fn(() => 1);
  const store = new CursorStore(metadata, systemClock, "/cursor", document);
  vi.spyOn(metadata, "flush").mockRejectedValueOnce(new Error("write failed"));
  await expect(store.flush()).rejects.toThrow("write failed");
  const receipts = Array.from({ length: 100 }, () => {
    store.changed();
    return store.flush();
  });
  await Promise.all(receipts);
  expect(document).toHaveBeenCalledOnce();
});
