// Commands that only look at subscriptions.
import { describePartitions } from "@pulsewire/admin/internal";
import { MessageId } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import type { Context } from "../../context.ts";
import { type Cursor, partitionsWithout } from "../../partitions.ts";
import { aligned, type Row, table } from "../../terminal/text.ts";
import { type AnySubscriptionStats, inspectTopic, subscriptionIn, type TopicState } from "../../topic-stats.ts";
import { find } from "./find.ts";

export async function list(context: Context, topic: string): Promise<void> {
  await context.terminal.list(rowsOf(context, await inspectTopic(context, topic)), `${topic} has no subscriptions.`);
}

/** Returns a row for each subscription, and warns about those that some partitions lack. */
export function rowsOf(context: Context, state: TopicState): Row[] {
  return Object.entries<AnySubscriptionStats>(state.stats.subscriptions).map(([subscription, stats]) => {
    const { type, msgBacklog: backlog, unackedMessages: unacknowledged, consumers } = stats;
    warnIfIncomplete(context, state, subscription);
    return {
      subscription,
      type: type === "None" ? null : (type ?? null),
      backlog,
      unacknowledged,
      consumers: consumers.length,
    };
  });
}

export async function show(context: Context, topic: string, subscription: string): Promise<void> {
  const { state, stats, cursors } = await find(context, topic, subscription);
  warnIfIncomplete(context, state, subscription);
  const firsts = await firstUnacknowledged(context, cursors, subscription);
  const [oldest = null] = firsts.toSorted((a, b) => a.publishTime.localeCompare(b.publishTime));
  const summary = aligned([
    ["Subscription", subscription],
    ["Topic", state.topic],
    ["Type", stats.type],
    ["Durable", stats.isDurable],
    ["Backlog", stats.msgBacklog],
    ["Unacknowledged", stats.unackedMessages],
    ["Oldest unacknowledged", oldest && `${oldest.id}, published ${oldest.publishTime}`],
    ["Delayed", stats.msgDelayed],
    ["Out", `${stats.msgRateOut.toFixed(1)} msg/s`],
    ["Consumers", stats.consumers.length],
  ]);
  const consumers = stats.consumers.map(({ consumerName, address, unackedMessages, availablePermits }) => ({
    consumer: consumerName,
    address,
    unacknowledged: unackedMessages,
    permits: availablePermits,
  }));
  const partitions = (state.isPartitioned ? state.partitions : []).map((each, partition) => {
    const own = subscriptionIn(each.stats, subscription);
    return {
      partition,
      backlog: own?.msgBacklog ?? null,
      unacknowledged: own?.unackedMessages ?? null,
      delayed: own?.msgDelayed ?? null,
      consumers: own?.consumers.length ?? null,
      activeConsumer: own?.activeConsumerName ?? null,
      oldest: firsts.find((first) => first.topic === each.name)?.id ?? null,
    };
  });
  await context.terminal.result(
    {
      topic: state.topic,
      subscription,
      ...stats,
      oldestUnacknowledged: oldest,
      ...(state.isPartitioned && { partitions }),
    },
    ...summary,
    ...[consumers, partitions].flatMap((rows) => (rows.length === 0 ? [] : ["", ...table(rows)])),
  );
}

/** Returns the first unacknowledged entry of each partition that has one. */
async function firstUnacknowledged(
  { admin, signal, terminal }: Context,
  cursors: readonly Cursor[],
  subscription: string,
): Promise<Record<"topic" | "id" | "publishTime", string>[]> {
  const peek = async ({ partition: topic }: Cursor) =>
    (await admin.topics.peekMessages(topic, subscription, 1, { signal })).map(
      ({ messageId, publishTime, deliverAt = 0 }) => {
        // Without a batch index, "read --id" prints the whole entry, which is what "skip" discards.
        const id = new MessageId(messageId.ledgerId, messageId.entryId, messageId.partitionIndex);
        if (deliverAt > Date.now()) {
          const due = new Date(deliverAt).toISOString();
          terminal.note(
            `warning: ${id.toString()} is scheduled for ${due}, so it may not be stuck; "skip" discards it first`,
          );
        }
        return { topic, id: id.toString(), publishTime: new Date(publishTime).toISOString() };
      },
    );
  // The broker creates a missing subscription for a peek, and a reader's can end at any time.
  const waiting = cursors.filter(({ stats }) => stats.msgBacklog > 0 && stats.isDurable);
  const results = await Promise.allSettled(waiting.map(peek));
  signal.throwIfAborted();
  // The statistics are still useful to a role that may not read messages, or when storage is down.
  const failure = results.find((result) => result.status === "rejected");
  if (failure) terminal.note(`warning: cannot read the oldest unacknowledged message: ${reasonOf(failure.reason)}`);
  return results.flatMap((result) => (result.status === "fulfilled" ? result.value : []));
}

export async function backlog(context: Context, topic: string, name: string | undefined): Promise<void> {
  const state = name === undefined ? await inspectTopic(context, topic) : (await find(context, topic, name)).state;
  const rows = (name === undefined ? Object.keys(state.stats.subscriptions) : [name]).map((subscription) => {
    warnIfIncomplete(context, state, subscription);
    return { subscription, backlog: state.stats.subscriptions[subscription]?.msgBacklog };
  });
  await context.terminal.list(rows, `${topic} has no subscriptions.`);
}

function warnIfIncomplete({ terminal }: Context, state: TopicState, subscription: string): void {
  const missing = partitionsWithout(state, subscription);
  if (missing.length === 0 || !subscriptionIn<AnySubscriptionStats>(state.stats, subscription)?.isDurable) return;
  const problem = `subscription "${subscription}" is missing on ${describePartitions(missing)}, and retains no messages there`;
  terminal.note(`warning: ${problem}; "subscriptions create --from earliest" completes it`);
}
