import { beforeAll, expect, it } from "vitest";
import type { Burst, BurstResult } from "../../src/narrow-link/send-burst.ts";
import { runRows } from "./run-rows.ts";

// Each row has the seconds that the link needs for one copy of the burst, and the multiple of that which is allowed.
const TABLE = {
  "producer; 3000 of 1 KB; 256 kbit/s": [94, 2],
  "producer; 50 of 200 KB; 1000 kbit/s": [80, 2],
  "16 partitions; 3000 of 1 KB; 256 kbit/s": [94, 2],
  "16 partitions with keys; 3000 of 1 KB; 256 kbit/s": [94, 2],
  "chunks; 30 of 100 KB; 256 kbit/s": [94, 2],
  // The route's send timeout is shorter, and each timeout abandons a message that is on its way.
  "Express route; 100 of 30 KB; 256 kbit/s": [94, 2.2],
  // A full batch needs longer than the route's send timeout. The whole burst fits in the buffers, and so is sent twice.
  "Express route; 50 of 10 KB; 64 kbit/s": [63, 3],
  "NestJS proxy; 300 of 10 KB; 256 kbit/s": [94, 2],
  "worker's retries; 100 of 30 KB; 256 kbit/s": [94, 2],
  // A message whose dead letter has timed out crosses the link once more, to the retry topic.
  "worker's dead letters; 100 of 30 KB; 256 kbit/s": [94, 3],
  "gateway; 300 of 10 KB; 256 kbit/s": [94, 2],
  // Base64 adds a third.
  "WebSocket client; 50 of 200 KB; 1000 kbit/s": [107, 2],
  "WebSocket client; 3000 of 1 KB; 256 kbit/s": [125, 2],
  "broker to a worker; 1 of 2500 KB; 256 kbit/s": [78, 1.1],
} satisfies Partial<Record<Burst, [linkSeconds: number, multiple: number]>>;

const program = new URL("../../src/narrow-link/send-burst.ts", import.meta.url);
let results: ReadonlyMap<string, BurstResult>;

beforeAll(async () => {
  results = await runRows(program, Object.keys(TABLE));
}, 300_000);

it.for(Object.entries(TABLE))(
  "confirms a whole burst in order, and then a small send: %s",
  ([burst, [linkSeconds, multiple]]) => {
    const result = results.get(burst);
    expect(result).toMatchObject({ unconfirmed: 0, lost: 0, outOfOrder: 0, lostConnections: 0 });
    expect(result?.seconds).toBeGreaterThanOrEqual(linkSeconds);
    expect(result?.seconds).toBeLessThan(linkSeconds * multiple);
    expect(result?.mostQueuedBytes).toBeLessThan(2_000_000);
    expect(result?.smallSendSeconds).toBeLessThan(30);
  },
);
