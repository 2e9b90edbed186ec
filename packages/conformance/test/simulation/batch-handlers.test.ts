import { beforeAll, expect, it } from "vitest";
import type { Result, Setup } from "./drain-in-batches.ts";
import { runRows } from "./run-rows.ts";

interface Bounds {
  readonly minBatchSize?: number;
  readonly maxHeld?: number;
  readonly maxSeconds?: number;
  /** The fewest messages that any instance may handle. */
  readonly minShare?: number;
}

const FULL = { minBatchSize: 400 };
const NEST = { path: "NestJS" } as const;
const SLOW = { callMs: 5000 };
const THREE = { ...SLOW, startsMs: [0, 0, 0] };
const LATE = { ...SLOW, startsMs: [0, 3000, 3000], backlog: 3000 };
const LARGE = { messageBytes: 20_000, entrySize: 1, backlog: 600, consumer: { receiverQueueSizeBytes: 2_000_000 } };

// Unless a row says otherwise, one worker with `maxMessages: 500` and calls of 500 ms has a backlog of 4000, 40 ms away.
const TABLE: Record<string, [Setup, Bounds]> = {
  "a worker": [{}, FULL],
  "a slow worker": [SLOW, { ...FULL, maxHeld: 1100 }],
  "a slow worker with 4 slots": [{ ...SLOW, backlog: 12_000, options: { concurrency: 4 } }, FULL],
  "a slow worker on 16 partitions": [
    { ...SLOW, partitions: 16 },
    { ...FULL, maxHeld: 1700 },
  ],
  "a worker with a backlog on one of 16 partitions": [{ partitions: 16, isSkewed: true }, FULL],
  "a slow worker on a pattern of 2 topics": [
    { ...SLOW, topics: 2, isPattern: true },
    { ...FULL, maxHeld: 1300 },
  ],
  "a slow worker with a receiver queue of 20": [
    { ...SLOW, consumer: { receiverQueueSize: 20 } },
    { ...FULL, maxHeld: 1050 },
  ],
  // The byte limit is 100 of these messages.
  "a worker with large messages": [LARGE, { maxHeld: 250 }],
  "a worker whose batch exceeds the broker's limit": [{ maxUnacked: 300 }, { maxSeconds: 16 }],
  "three slow workers": [
    { ...THREE, backlog: 6000 },
    { ...FULL, minShare: 1800 },
  ],
  "three slow workers with less than a batch each": [{ ...THREE, backlog: 900 }, { minShare: 250 }],
  "slow workers that join late, with a backlog of two full batches and a little more": [
    { ...LATE, backlog: 1500 },
    { minShare: 150 },
  ],
  "slow workers that join late": [LATE, { ...FULL, minShare: 800 }],
  "a slow worker that joins a Key_Shared subscription late": [
    { ...LATE, startsMs: [0, 3000], entrySize: 1, options: { subscriptionType: "Key_Shared" } },
    { ...FULL, minShare: 1100 },
  ],

  // Each event takes a slot, so partial batches run side by side. One full batch at a time would take 4 s, or 40 s.
  "a NestJS handler": [NEST, { maxSeconds: 6 }],
  "a slow NestJS handler": [
    { ...NEST, ...SLOW },
    { maxHeld: 1000, maxSeconds: 45 },
  ],
  "slow NestJS handlers that join late": [{ ...NEST, ...LATE }, { minShare: 600 }],

  "batchReceive() with an auto-scaled queue": [{ path: "batchReceive" }, FULL],
  "a slow batchReceive() loop with an auto-scaled queue": [{ path: "batchReceive", ...SLOW }, FULL],
};

let results: ReadonlyMap<string, Result>;

beforeAll(async () => {
  const rows = Object.values(TABLE).map(([setup]) => JSON.stringify(setup));
  results = await runRows(new URL("drain-in-batches.ts", import.meta.url), rows);
}, 300_000);

it.for(Object.entries(TABLE))("handles a distant backlog within its bounds: %s", ([, [setup, bounds]]) => {
  const { batchSize, mostHeld, seconds, shares } = results.get(JSON.stringify(setup)) as Result;
  expect(batchSize).toBeGreaterThanOrEqual(bounds.minBatchSize ?? 0);
  expect(mostHeld).toBeLessThanOrEqual(bounds.maxHeld ?? Number.POSITIVE_INFINITY);
  expect(seconds).toBeLessThanOrEqual(bounds.maxSeconds ?? Number.POSITIVE_INFINITY);
  expect(Math.min(...shares)).toBeGreaterThanOrEqual(bounds.minShare ?? 0);
});
