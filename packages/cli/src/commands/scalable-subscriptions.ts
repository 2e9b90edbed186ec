import type { Context } from "../context.ts";
import { codeOf } from "../errors.ts";

/** Returns false if the subscription was already complete. Never moves an existing one. */
export async function createSubscription(
  context: Context,
  topic: string,
  subscription: string,
  from: "earliest" | "latest",
  type: string | undefined,
): Promise<boolean> {
  const { admin, signal } = context;
  const find = async () => {
    const { subscriptions } = await admin.scalableTopics.getStats(topic, { signal });
    return Object.hasOwn(subscriptions, subscription) ? subscriptions[subscription] : undefined;
  };
  const existing = await find();
  // This also makes one that a consumer created known to the topic's controller.
  await admin.scalableTopics.createSubscription(topic, subscription, type === "Shared" ? "QUEUE" : "STREAM", {
    signal,
  });
  if (existing !== undefined) return Boolean(existing.uncoveredSegmentIds?.length);
  if (from === "latest") await admin.scalableTopics.clearBacklog(topic, subscription, { signal });
  else {
    const [created, { segments }] = await Promise.all([find(), admin.scalableTopics.getMetadata(topic, { signal })]);
    if (Object.keys(segments).some((id) => !created?.segments[id]))
      await addSealedSegments(context, topic, subscription);
  }
  return true;
}

export async function seek(context: Context, topic: string, subscription: string, time: Date | number): Promise<void> {
  const move = () =>
    context.admin.scalableTopics.seekSubscription(topic, subscription, time, { signal: context.signal });
  await move().catch(async (error: unknown) => {
    if (codeOf(error) !== "AUTHORIZATION") throw error;
    await addSealedSegments(context, topic, subscription);
    await move();
  });
}

/** The admin API lets only a superuser create cursors on sealed segments, but every consumer does so. */
async function addSealedSegments(context: Context, topic: string, subscription: string): Promise<void> {
  await context.confirmUrl("serviceUrl");
  const options = { topic, subscription, startPaused: true } as const;
  await (await context.client.subscribe(options, { signal: context.signal })).close();
  context.terminal.note("added the sealed segments by connecting a consumer");
}
