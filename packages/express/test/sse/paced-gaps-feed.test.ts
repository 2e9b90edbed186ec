import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { NO_CHANNEL } from "../../src/sse/events/channels.ts";
import { Gap } from "../../src/sse/positions/gaps.ts";
import type { FeedItem } from "../../src/sse/reading/stream-feed.ts";
import { PacedGapsFeed } from "../../src/sse/reloads/paced-gaps-feed.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns a feed whose first gap has been sent, so that the next one must wait. */
async function pausedFeed() {
  const source = {
    id: "a",
    deliver: (_item?: FeedItem) => {},
    next: () =>
      new Promise<FeedItem | undefined>((resolve) => {
        source.deliver = resolve;
      }),
    close: async () => {},
  };
  const feed = await PacedGapsFeed.open({ kind: "from", from: "latest" }, async () => source);
  feed.scheduleGap();
  expect(await feed.next()).toBe(NO_CHANNEL);
  return { feed, source };
}

it("doubles the pause between gaps from 1 to 30 seconds", async () => {
  const { feed } = await pausedFeed();
  const pauses: number[] = [];
  while (pauses.length < 7) {
    const startMs = Date.now();
    feed.scheduleGap();
    await Promise.all([feed.next(), vi.runAllTimersAsync()]);
    pauses.push(Date.now() - startMs);
  }
  expect(pauses).toEqual([1000, 2000, 4000, 8000, 16_000, 30_000, 30_000]);
});

it("keeps the message of a read that a gap has overtaken, and holds the position only until it is awaited", async () => {
  const { feed, source } = await pausedFeed();
  feed.scheduleGap();
  await Promise.all([feed.next(), vi.runAllTimersAsync()]);
  expect(feed.isAtGap).toBe(true);
  const next = feed.next();
  source.id = "b";
  expect([feed.isAtGap, feed.id]).toEqual([false, "b"]);
  const item = new Gap("EXPIRED");
  source.deliver(item);
  expect(await next).toBe(item);
});

it("sends a waiting gap before the end of the topic", async () => {
  const { feed, source } = await pausedFeed();
  feed.scheduleGap();
  const next = feed.next();
  source.deliver();
  expect([await next, await feed.next()]).toEqual([NO_CHANNEL, undefined]);
});
