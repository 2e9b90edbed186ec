import type { PulsarAdmin } from "@pulsewire/admin";
import { expect } from "vitest";
import { eventually } from "./eventually.ts";

/**
 * Compacts a topic until readers get the result, which is when the compactor's cursor moves. Apache Pulsar can report
 * success without that: see `docs/reference/pulsar-known-issues.md`.
 */
export async function compact({ topics }: PulsarAdmin, topic: string): Promise<void> {
  await eventually(async () => {
    await topics.triggerCompaction(topic);
    await eventually(async () => expect(await topics.compactionStatus(topic)).toMatchObject({ status: "SUCCESS" }));
    await eventually(async () => {
      const { subscriptions } = await topics.getStats(topic, { getPreciseBacklog: true });
      expect(subscriptions["__compaction"]?.msgBacklog ?? 0).toBe(0);
    }, 3000);
  }, 40_000);
}
