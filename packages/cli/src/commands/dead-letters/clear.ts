import { mapLimited } from "@pulsewire/admin/internal";
import { Context } from "../../context.ts";
import { Filter } from "./filter.ts";
import { claim, requireIdle } from "./pending.ts";
import { hasStandby } from "./standby.ts";
import { chooseTopics } from "./topics.ts";

/**
 * Acknowledges a topic's dead letters as a consumer if a standby has them too, because Pulsar does not replicate a
 * skip. Returns false if the caller must skip them instead.
 */
export async function clearWithStandby(outer: Context, name: string, subscription: string): Promise<boolean> {
  // The command only requires the admin URL, so an unreachable service URL must not abort it.
  const context = new Context(outer.flags, { topic: name });
  try {
    for (const url of ["adminUrl", "serviceUrl"] as const) await context.confirmUrl(url);
    const [topic] = await chooseTopics(context, name, { subscription });
    if (topic === undefined) return false;
    requireIdle(topic);
    const partitions = topic.partitions.filter(({ subscriptions }) => subscriptions.has(subscription));
    const answers = await mapLimited(partitions, (partition) => hasStandby(context, partition, subscription));
    if (answers.includes(false) || !answers.includes(true)) return false;
    for await (const group of claim(context, { ...topic, partitions }, new Filter({})))
      await group.settle(group.messages);
    return true;
  } catch {
    outer.signal.throwIfAborted();
    return false;
  } finally {
    await context.close();
  }
}
