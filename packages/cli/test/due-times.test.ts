import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { PulsarAdmin, type TopicStats } from "@pulsewire/admin";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Context } from "../src/context.ts";
import { readDueTimes } from "../src/status/due-times.ts";

const STALLED = { type: "Shared", isDurable: true, msgBacklog: 1, consumers: [{}] };
/** The open ledger reports no entries. */
const LOG = {
  lastConfirmedEntry: "7:2",
  ledgers: [
    { ledgerId: 3, entries: 5 },
    { ledgerId: 4, entries: 0 },
    { ledgerId: 7, entries: 0 },
  ],
};
const ENTRY = {
  "x-pulsar-message-id": "1:1",
  "x-pulsar-publish-time": new Date(1000).toISOString(),
  "x-pulsar-is-encrypted": "true",
};

async function readAfter(markDeletePosition: string, entryStatus = 200, topic = "t", type = "Shared") {
  const paths: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    paths.push(url.replace(/.*\/t(-s-RETRY)?\//, ""));
    const cursors = { s: { markDeletePosition, individuallyDeletedMessages: "[]" } };
    if (url.endsWith("/internalStats")) response.end(JSON.stringify({ ...LOG, cursors }));
    else if (url.endsWith("/subscriptions")) response.end('["s"]');
    else response.writeHead(entryStatus, ENTRY).end();
  });
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  await using admin = new PulsarAdmin({
    serviceUrl: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    logger,
  });
  const context = { admin, signal: new AbortController().signal } as Context;
  const times = await readDueTimes(
    context,
    topic,
    { subscriptions: { s: { ...STALLED, type } } } as unknown as TopicStats,
    Date.now(),
  );
  return { paths, firstMs: times.get("s")?.firstMs, warnings: logger.warn.mock.calls };
}

it.each([
  ["2:9", "ledger/3/entry/0"],
  ["3:-1", "ledger/3/entry/0"],
  ["3:3", "ledger/3/entry/4"],
  ["3:4", "ledger/7/entry/0"],
  ["7:1", "ledger/7/entry/2"],
])("reads the entry after %s without a peek, which can create a subscription", async (position, path) => {
  expect(await readAfter(position)).toEqual({ paths: ["internalStats", path], firstMs: 1000, warnings: [] });
});

it("has no due time if the backlog is gone, or the role may not read it", async () => {
  expect(await readAfter("7:2")).toEqual({ paths: ["internalStats"], warnings: [] });
  expect(await readAfter("3:3", 403)).toMatchObject({ firstMs: undefined, warnings: [] });
});

it("reads an Exclusive subscription's due time only on its retry topic", async () => {
  expect(await readAfter("3:3", 200, "t-s-RETRY", "Exclusive")).toMatchObject({ firstMs: 1000 });
  expect(await readAfter("3:3", 200, "t", "Exclusive")).toMatchObject({ paths: [], firstMs: undefined });
});
