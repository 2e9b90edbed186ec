// Looks at a durable subscription before a command subscribes to it. The broker does not report what a SUBSCRIBE created.
import type { SubscriptionInitialPosition } from "@pulsewire/client";
import { isNonPersistent, reasonOf } from "@pulsewire/protocol/internal";
import type { Context } from "./context.ts";
import { codeOf, TwoClustersError } from "./errors.ts";
import { askAdmin } from "./messages/optional-admin.ts";
import { existingPartitions, fullName, unlessMissing } from "./messages/receiving.ts";
import { type AnySubscriptionStats, inspectTopic, subscriptionIn } from "./topic-stats.ts";

interface SubscriptionCheck {
  /** In entries. "unknown" if the admin API cannot tell whether the subscription exists. */
  readonly backlog: number | "missing" | "unknown";
  /** The notes to print once the consumer has subscribed. */
  readonly creations: readonly string[];
}

export async function checkSubscription(
  context: Context,
  given: string,
  name: string,
  from: SubscriptionInitialPosition | undefined,
): Promise<SubscriptionCheck> {
  const { cluster } = context;
  const topic = fullName(given);
  const start = `starting at the ${from === "Earliest" ? "earliest" : "next"} message`;
  const subscription = `subscription "${name}"`;
  const created = (target: string): string => `Created ${subscription} of ${target} on ${cluster}, ${start}`;
  const createdWith = (target: string): string => `Created ${target} and its ${subscription} on ${cluster}`;
  const newTopic = { backlog: "missing", creations: [createdWith(topic)] } as const;
  if ((await unlessMissing(existingPartitions(context, topic))) === undefined) return newTopic;
  try {
    const { stats, partitions } = await askAdmin(context, () => inspectTopic(context, topic));
    const backlog = subscriptionIn<AnySubscriptionStats>(stats, name)?.msgBacklog ?? "missing";
    if (backlog === "missing" && partitions.every((each) => each.stats !== undefined)) {
      return { backlog, creations: [created(topic)] };
    }
    const lacking = partitions.filter((each) => subscriptionIn(each.stats, name) === undefined);
    return { backlog, creations: lacking.map((each) => (each.stats === undefined ? createdWith : created)(each.name)) };
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof TwoClustersError) throw error;
    // Any other topic was just found, so a 404 for it comes from a proxy or from the wrong server.
    if (codeOf(error) === "NOT_FOUND" && isNonPersistent(topic)) return newTopic;
    const note = `If ${subscription} did not exist, it was created on ${cluster}, ${start}`;
    return { backlog: "unknown", creations: [`${note}; cannot check: ${reasonOf(error)}`] };
  }
}
