import { type PulsarAdmin, PulsarAdminError } from "@pulsewire/admin";
import { createScalable } from "../suite/scalable-traffic.ts";
import type { Layout, LayoutChange } from "./program.ts";

/** Creates a program's scalable topic, or the classic topic that it will migrate. */
export async function createScalableTopic(admin: PulsarAdmin, topic: string, layout: Layout): Promise<void> {
  const { segments, partitions } = layout;
  const classic = topic.replace("topic:", "persistent:");
  if (segments) await createScalable(admin, topic, segments);
  else if (partitions > 0) await admin.topics.createPartitionedTopic(classic, partitions);
  else await admin.topics.createNonPartitionedTopic(classic);
}

/** Performs the step if the layout allows it. Otherwise it migrates a classic topic, or splits a segment. */
export async function changeLayout(admin: PulsarAdmin, topic: string, { op, index }: LayoutChange): Promise<string> {
  const { scalableTopics } = admin;
  const metadata = await scalableTopics.getMetadata(topic).catch((error: unknown) => {
    if (!(error instanceof PulsarAdminError && error.code === "NOT_FOUND")) throw error;
  });
  if (metadata === undefined) {
    await scalableTopics.migrateToScalable(topic);
    await scalableTopics.setAutoScalePolicy(topic, { enabled: false });
    return "migrated";
  }
  const active = Object.values(metadata.segments)
    .filter(({ state }) => state === "ACTIVE")
    .sort((a, b) => a.hashRange.start - b.hashRange.start)
    .map(({ segmentId }) => segmentId);
  const isMerge = op === "merge" && active.length > 1;
  const [first = 0, second = 0] = active.slice(index % (active.length - Number(isMerge)));
  if (isMerge) await scalableTopics.mergeSegments(topic, first, second);
  else await scalableTopics.splitSegment(topic, first);
  return isMerge ? `merged ${first} and ${second}` : `split ${first}`;
}
