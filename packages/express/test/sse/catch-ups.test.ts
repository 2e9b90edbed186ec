import { setImmediate } from "node:timers/promises";
import { type Message, MessageId } from "@pulsewire/client";
import { expect, it, onTestFinished, vi } from "vitest";
import { PartitionKeys } from "../../src/sse/positions/partition-keys.ts";
import { Positions } from "../../src/sse/positions/positions.ts";
import type { StreamStart } from "../../src/sse/reading/open-reader.ts";
import type { FeedItem, ReaderFeed } from "../../src/sse/reading/stream-feed.ts";
import { CatchUps, NOT_REACHED } from "../../src/sse/shared/catch-ups.ts";
import { DroppedChannels } from "../../src/sse/shared/dropped-channels.ts";
import { SharedStream } from "../../src/sse/shared/shared-stream.ts";

const topic = "persistent://public/default/t";
const keys = new PartitionKeys([topic]);
const at = (id: string): Positions => Positions.parse(id, keys);
const after = (entry: number): Positions => at(`0.1.${entry}.-1`);
const client = { channels: ["ada"], signal: new AbortController().signal, hasSnapshots: false };
const options = {
  history: { maxMessages: 2, maxBytes: 100 },
  channelsOf: (item: FeedItem) => [String(Object(item).key)],
};

/** Reads up to an entry, and then waits. @param key the channel of every message */
function readerOf(positions: Positions, lastEntry: number, key = "bob"): ReaderFeed {
  const next = (): Promise<unknown> => {
    const entryId = Number(positions.idIn(topic)?.entryId ?? -1) + 1;
    if (entryId > lastEntry) return new Promise(() => {});
    const message = { topic, key, messageId: MessageId.of({ ledgerId: 1, entryId }), data: Buffer.alloc(0) };
    positions.advance(message as Message<unknown>);
    return Promise.resolve(message);
  };
  const reader = { positions, next, close: () => Promise.resolve() };
  return Object.defineProperty(reader, "id", { get: () => positions.toString() }) as unknown as ReaderFeed;
}

/** Lets the clients wait together, and returns their catch-ups and where the readers started. */
async function catchUpTogether(positions: readonly Positions[]) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const starts: string[] = [];
  const read = (start: StreamStart): Promise<ReaderFeed> => {
    const id = start.kind === "resume" ? start.id : "";
    starts.push(id);
    return Promise.resolve(readerOf(at(id), 1000));
  };
  const catchUps = new CatchUps(new SharedStream(readerOf(after(1000), 1000), options), { ...options, read });
  catchUps.gather();
  const waiting = Promise.all(positions.map((seen) => catchUps.wait(seen, client)));
  vi.advanceTimersByTime(500);
  const results = await waiting;
  onTestFinished(async () => void (await Promise.all(results.map(async (result) => result?.cursor.close()))));
  catchUps.close();
  return { starts, cursors: results.map((result) => result?.cursor) };
}

it("does not make a client that missed little wait for one that missed much", async () => {
  const { starts, cursors } = await catchUpTogether([after(999), after(0)]);
  expect(starts).toEqual([String(after(0))]);
  await expect(cursors[0]?.next()).rejects.toBe(NOT_REACHED);
  expect(cursors[0]?.id).toBe(String(after(999)));
});

it("shares no reader between clients if it would not notice a deletion for one of them", async () => {
  const { starts } = await catchUpTogether([after(7), at("0.e"), after(5), at("0.e")]);
  expect(starts).toEqual([String(after(5)), String(at("0.e"))]);
});

it("takes over no client whose entries have left the history since its reader passed them", async () => {
  const live = new SharedStream(readerOf(after(0), 5, "ada"), options);
  await setImmediate();
  expect([live.joinAt(after(1), client, 1), live.joinAt(after(3), client, 3)?.id]).toEqual([
    undefined,
    String(after(3)),
  ]);
  await live.close();
});

it("counts a channel as quiet only since the last gap, and the last channel that it has forgotten", () => {
  const dropped = new DroppedChannels(String(after(0)), 1000);
  const isQuietAfter = (entry: number): boolean => dropped.hasSeenAll(after(entry), ["ada"]);
  dropped.add(String(after(1)), ["ada"], false);
  expect([0, 1].map(isQuietAfter)).toEqual([false, true]);
  for (let entry = 2; entry < 50; entry++) dropped.add(String(after(entry)), [`user${entry}`], false);
  expect([0, 49].map(isQuietAfter)).toEqual([false, true]);
  dropped.add(String(after(49)), undefined, true);
  expect(isQuietAfter(49)).toBe(false);
  dropped.add(String(after(60)), ["bob"], false);
  expect([49, 60].map(isQuietAfter)).toEqual([false, true]);
});
