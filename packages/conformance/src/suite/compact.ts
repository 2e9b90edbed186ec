import type { PulsarAdmin } from "@pulsewire/admin";
import { expect } from "vitest";
import { eventually } from "./eventually.ts";

/** Compacts a topic and waits until readers get the result. */
export async function compact(admin: PulsarAdmin, topic: string): Promise<void> {
  await admin.topics.triggerCompaction(topic);
  await eventually(async () => {
    expect(await admin.topics.compactionStatus(topic)).toMatchObject({ status: "SUCCESS" });
    // Apache Pulsar also reports success if it has skipped a topic that it takes to be empty.
    const { subscriptions } = await admin.topics.getStats(topic, { getPreciseBacklog: true });
    expect(subscriptions["__compaction"]?.msgBacklog ?? 0).toBe(0);
  });
}
