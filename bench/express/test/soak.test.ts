// @module-tag long
import { expect, it, vi } from "vitest";
import { withSessions } from "../src/sessions/harness.ts";

const SESSIONS = Number(process.env["PULSEWIRE_SOAK_SESSIONS"] ?? 5000);
/**
 * About 6 MiB stay however often the broker restarts: compiled code and the tables of weak maps.
 * The idle sessions alone take over 100 MiB.
 */
const MAX_GROWTH_BYTES = 10 * 1024 * 1024;

it("loses no message and no memory beside bad callers, across a broker restart", { timeout: 300_000 }, () =>
  withSessions(SESSIONS, async ({ good, initial, usage, deliver, restartBroker, withBadCallers }) => {
    await withBadCallers(async () => {
      await deliver(2);
      // Restarts while the previous round is in flight and the next is being published.
      await good.publish(1);
      await Promise.all([restartBroker(), deliver(2)]);
      await deliver(1);
    });
    expect(good.missing).toBe(0);
    good.close();
    await vi.waitFor(
      async () => {
        const { open, bytes } = await usage();
        expect(open).toBe(0);
        expect(bytes - initial.bytes).toBeLessThan(MAX_GROWTH_BYTES);
      },
      { timeout: 60_000, interval: 2000 },
    );
  }),
);
