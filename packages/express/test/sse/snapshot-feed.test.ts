import { expect, it, onTestFinished, vi } from "vitest";
import { Gap } from "../../src/sse/positions/gaps.ts";
import type { StreamFeed } from "../../src/sse/reading/stream-feed.ts";
import { SnapshotFeed } from "../../src/sse/reloads/snapshot-feed.ts";
import { type Page, Snapshot, type Snapshots } from "../../src/sse/reloads/snapshots.ts";
import { FELL_BEHIND } from "../../src/sse/shared/feed-cursor.ts";
import { SwitchingFeed } from "../../src/sse/shared/switching-feed.ts";

const snapshot = new Snapshot(Buffer.from("[]"), 0);

/** Returns a feed whose next snapshot waits for the end of a pause. By default, its topic has ended. */
async function openPausedFeed() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const next = vi.fn<StreamFeed["next"]>().mockResolvedValue(undefined);
  const join = (): StreamFeed => ({ id: "1", next, close: async () => {} });
  const wait = vi.fn();
  const shared = {
    acceptsClients: true,
    isPersistent: true,
    parts: { topics: ["orders"] },
    live: { joinLatest: join },
    resume: join,
    positionsOf: () => ({}),
    catchUps: { wait },
  };
  const page = { topics: ["orders"], signal: new AbortController().signal } as unknown as Page;
  const load: Snapshots["load"] = (_, notePosition) => notePosition().then(() => snapshot);
  const feed = await SnapshotFeed.open({ kind: "from", from: "latest" }, page, { load } as Snapshots, (start) =>
    SwitchingFeed.open(start, { feed: shared, release() {} } as never, { ...page, hasSnapshots: true }),
  );
  feed.scheduleSnapshot();
  await feed.next();
  feed.scheduleSnapshot();
  expect(vi.getTimerCount()).toBe(1);
  return { feed, next, wait };
}

it("leaves no timer if it closes during a pause", async () => {
  const { feed } = await openPausedFeed();
  await feed.close();
  expect(vi.getTimerCount()).toBe(0);
});

it("sends the snapshot at once if the topic ends during a pause", async () => {
  const { feed } = await openPausedFeed();
  expect(await feed.next()).toBe(snapshot);
  expect(await feed.next()).toBeUndefined();
});

it("asks for the snapshot if the pause ends while the page is between two readers", async () => {
  const { feed, next, wait } = await openPausedFeed();
  next.mockRejectedValueOnce(FELL_BEHIND);
  wait.mockImplementation(() => void vi.runAllTimers());
  expect(await feed.next()).toBeInstanceOf(Gap);
});
