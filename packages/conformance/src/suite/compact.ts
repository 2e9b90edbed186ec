import type { AdminClient } from "@pulsewire/apache-pulsar";
import { expect } from "vitest";
import { eventually } from "./eventually.ts";

/** Compacts a topic and waits for compaction to finish. */
export async function compact(admin: AdminClient, topic: string): Promise<void> {
  const path = `/admin/v2/${topic.replace("://", "/")}/compaction`;
  await admin.request("PUT", path);
  await eventually(async () => {
    expect(await admin.request("GET", path)).toMatchObject({ status: "SUCCESS" });
  });
}
