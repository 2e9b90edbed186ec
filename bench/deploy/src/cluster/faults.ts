import { setTimeout as sleep } from "node:timers/promises";
import { DROP_DELAY_MS } from "../fleet/balancer.ts";
import type { Fleet } from "../fleet/fleet.ts";
import type { Call, Load } from "../fleet/load.ts";
import { until } from "../fleet/until.ts";

const STEADY_MS = 2000;

/** The calls and the dropped instances during a fault. */
export interface Impact {
  readonly calls: readonly Call[];
  readonly drops: readonly string[];
}

/** Resolves once every instance is ready, and no call has failed for two seconds. */
export async function waitUntilSteady(fleet: Fleet, load: Load): Promise<void> {
  await until("every instance to be ready and every call to succeed", async () => {
    fleet.assertNoneCrashed();
    const calls = await load.callsDuring(() => sleep(STEADY_MS));
    return fleet.isReady && calls.every(({ error }) => error === undefined);
  });
}

/** Runs `fault`, and watches until the system is steady again. Rejects if it does not recover. */
export async function impactOf(fleet: Fleet, load: Load, fault: () => Promise<unknown>): Promise<Impact> {
  const { drops } = fleet.balancer;
  const from = drops.length;
  const calls = await load.callsDuring(async () => {
    load.phase = "fault";
    await fault();
    load.phase = "after";
    await Promise.all([sleep(DROP_DELAY_MS), waitUntilSteady(fleet, load)]);
  });
  return { calls, drops: drops.slice(from) };
}
