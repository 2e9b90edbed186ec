// Commands that only look at subscriptions.
import { describePartitions } from "@pulsewire/admin/internal";
import type { Context } from "../../context.ts";
import { partitionsWithout } from "../../partitions.ts";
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
  const { state, stats } = await find(context, topic, subscription);
  warnIfIncomplete(context, state, subscription);
  const summary = aligned([
    ["Subscription", subscription],
    ["Topic", state.topic],
    ["Type", stats.type],
    ["Durable", stats.isDurable],
    ["Backlog", stats.msgBacklog],
    ["Unacknowledged", stats.unackedMessages],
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
    };
  });
  await context.terminal.result(
    { topic: state.topic, subscription, ...stats, ...(state.isPartitioned && { partitions }) },
    ...summary,
    ...[consumers, partitions].flatMap((rows) => (rows.length === 0 ? [] : ["", ...table(rows)])),
  );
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
