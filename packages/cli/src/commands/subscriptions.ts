import { partitionOf as indexOf, isNonPersistent, isScalable } from "@pulsewire/protocol/internal";
import type { Position } from "../arguments.ts";
import type { Context } from "../context.ts";
import { type DiscardFlags, discard, type Loss, refuse, totalLoss } from "../discard.ts";
import { CommandError, EXIT } from "../errors.ts";
import { fullName, parseId, partitionOf } from "../messages/receiving.ts";
import { type Cursor, cursorsOf, describePartitions, onEachPartition, partitionsWithout } from "../partitions.ts";
import { mapLimited, unless } from "../requests.ts";
import { seekLoss } from "../seek-loss.ts";
import { aligned, counted, type Row, table } from "../terminal/text.ts";
import { type AnySubscriptionStats, inspectTopic, subscriptionIn, type TopicState } from "../topic-stats.ts";
import * as scalable from "./scalable-subscriptions.ts";

/** A subscription that exists on at least one partition. */
interface Found {
  readonly state: TopicState;
  readonly stats: AnySubscriptionStats;
  /** Empty on a scalable topic. */
  readonly cursors: readonly Cursor[];
  /** The partitions that lack it. */
  readonly missing: readonly string[];
}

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

export async function create(
  context: Context,
  topic: string,
  subscription: string,
  { from = "latest", type }: { readonly from?: "earliest" | "latest"; readonly type?: string },
): Promise<void> {
  const { admin, signal, terminal } = context;
  const target = { topic: fullName(topic), subscription };
  const name = describe(topic, subscription);
  const state = isScalable(topic) ? undefined : await unless(inspectTopic(context, topic), "NOT_FOUND");
  if (isScalable(topic)) {
    const isNew = await scalable.createSubscription(context, topic, subscription, from, type);
    if (!isNew) throw new CommandError(`${name} already exists`);
  } else if (state?.isPartitioned) {
    const missing = partitionsWithout(state, subscription);
    if (missing.length === 0) throw new CommandError(`${name} already exists`);
    // The broker also creates a missing partition.
    await createOn(context, missing, subscription, from);
    if (missing.length < state.partitions.length) {
      const json = { ...target, addedPartitions: missing.map(indexOf) };
      return await context.reportChange(json, `Added ${describePartitions(missing)} to ${name}`);
    }
  } else {
    await admin.topics.createSubscription(topic, subscription, from, { signal });
    if (state === undefined) terminal.note(`created topic ${target.topic}, which did not exist`);
  }
  await context.reportChange(target, `Created ${name}`);
}

/** Creates a subscription on the partitions, except where a consumer or the broker has just done so. */
export function createOn(
  context: Context,
  partitions: readonly string[],
  subscription: string,
  from: "earliest" | "latest",
): Promise<void> {
  const { admin, signal } = context;
  return onEachPartition(context, partitions, (partition) =>
    unless(admin.topics.createSubscription(partition, subscription, from, { signal }), "CONFLICT"),
  );
}

export async function remove(
  context: Context,
  topic: string,
  subscription: string,
  flags: DiscardFlags & { readonly force?: boolean },
): Promise<void> {
  const { admin, signal, terminal } = context;
  const { force } = flags;
  const name = describe(topic, subscription);
  const inspect = async (): Promise<Found> => {
    const found = await find(context, topic, subscription);
    // Otherwise the partitions without a consumer would lose their backlog before another one refuses.
    if (!force && found.stats.consumers.length > 0 && !isScalable(topic) && !isNonPersistent(topic)) {
      refuse(
        context,
        flags,
        `${name} has ${counted(found.stats.consumers.length, "consumer")}; stop them, or pass --force`,
      );
    }
    return found;
  };
  const planned = await inspect();
  const plan = { action: `Delete ${name}`, target: { topic: fullName(topic), subscription }, loss: backlogOf(planned) };
  await discard(context, flags, plan, async (wasAsked) => {
    const found = wasAsked ? await inspect() : planned;
    if (isScalable(topic)) await admin.scalableTopics.deleteSubscription(topic, subscription, { signal });
    else
      await onEachCursor(context, found, (each) =>
        admin.topics.deleteSubscription(each, subscription, { force, signal }),
      );
    if (found.stats.consumers.length > 0)
      terminal.note("warning: a consumer that reconnects creates the subscription again");
    return { text: `Deleted ${name}`, json: { deleted: true }, loss: backlogOf(found) };
  });
}

export async function clear(context: Context, topic: string, subscription: string, flags: DiscardFlags): Promise<void> {
  const { admin, signal } = context;
  await moveCursors(context, topic, subscription, flags, {
    verbs: ["Clear", "Cleared"],
    count: backlogOf,
    move: async (found) => {
      if (isScalable(topic)) await admin.scalableTopics.clearBacklog(topic, subscription, { signal });
      // A non-persistent topic has no backlog, and Apache Pulsar answers with a server error.
      else if (!isNonPersistent(topic)) {
        await onEachCursor(context, found, (each) => admin.topics.skipAllMessages(each, subscription, { signal }));
      }
      warnAboutPrefetched(context, found);
    },
  });
}

export async function seek(
  context: Context,
  topic: string,
  subscription: string,
  to: Position,
  flags: DiscardFlags,
): Promise<void> {
  const { admin, signal } = context;
  const target = typeof to === "object" ? parseId(to.id) : to;
  const common = { verbs: ["Move", "Moved"], isYesOptional: true } as const;
  requirePersistent(topic);
  if (!isScalable(topic)) {
    return await moveCursors(context, topic, subscription, flags, {
      ...common,
      ...(typeof target === "object" && { select: (names) => partitionOf(target, names) }),
      count: async ({ cursors }) =>
        totalLoss(await mapLimited(cursors, (each) => seekLoss(context, each, subscription, target))),
      move: (found) =>
        onEachCursor(context, found, (each) => admin.topics.resetCursor(each, subscription, target, { signal })),
    });
  }
  if (typeof target === "object") throw new CommandError("a scalable topic cannot seek to a message id", EXIT.usage);
  await moveCursors(context, topic, subscription, flags, {
    ...common,
    count: ({ stats }) => {
      const count = target === "earliest" ? 0 : stats.msgBacklog;
      // Brokers do not report the positions in a segment.
      return { count, unit: "entries", bound: count > 0 && target !== "latest" ? "up to" : undefined };
    },
    move: () =>
      target === "latest"
        ? admin.scalableTopics.clearBacklog(topic, subscription, { signal })
        : scalable.seek(context, topic, subscription, target === "earliest" ? 0 : target),
  });
}

export async function skip(
  context: Context,
  topic: string,
  subscription: string,
  entries: number,
  flags: DiscardFlags & { readonly partition?: number },
): Promise<void> {
  const { admin, signal } = context;
  if (isScalable(topic)) {
    throw new CommandError('a scalable topic cannot skip entries; use "subscriptions seek" with a time', EXIT.usage);
  }
  requirePersistent(topic);
  const count = ({ cursors }: Found): Loss => ({
    count: Math.min(entries, cursors[0]?.stats.msgBacklog ?? 0),
    unit: "entries",
  });
  await moveCursors(context, topic, subscription, flags, {
    verbs: ["Advance", "Advanced"],
    select: (names, { state, cursors }) => {
      if (!state.isPartitioned && flags.partition !== undefined) {
        throw new CommandError(`${state.topic} is not a partitioned topic; omit --partition`, EXIT.usage);
      }
      const name = names[flags.partition ?? (names.length === 1 ? 0 : -1)];
      if (name !== undefined) return name;
      const waiting = cursors.filter(({ stats }) => stats.msgBacklog > 0).map(({ partition }) => partition);
      const where = waiting.length === 0 ? "there is no backlog" : `the backlog is on ${describePartitions(waiting)}`;
      throw new CommandError(`pass --partition with a number from 0 to ${names.length - 1}; ${where}`, EXIT.usage);
    },
    count,
    move: async (found) => {
      // Asking for more would also skip entries that arrive after the count.
      const limit = count(found).count;
      if (limit === 0) return;
      await onEachCursor(context, found, (each) => admin.topics.skipMessages(each, subscription, limit, { signal }));
      warnAboutPrefetched(context, found);
    },
  });
}

interface Move {
  readonly verbs: readonly [action: string, done: string];
  readonly isYesOptional?: boolean;
  /** Limits the move to one of the partitions. */
  readonly select?: (partitions: readonly string[], found: Found) => string;
  readonly count: (found: Found) => Loss | Promise<Loss>;
  readonly move: (found: Found) => Promise<void>;
}

/** Moves a subscription on the partitions that have it, and reports the new backlog. */
async function moveCursors(
  context: Context,
  topic: string,
  subscription: string,
  flags: DiscardFlags,
  { verbs: [action, done], isYesOptional = false, select, count, move }: Move,
): Promise<void> {
  const inspect = async () => {
    const all = await find(context, topic, subscription);
    const only = select?.(
      all.state.partitions.map(({ name }) => name),
      all,
    );
    if (only !== undefined && all.missing.includes(only)) throw notFound(only, subscription);
    const found =
      only === undefined
        ? all
        : { ...all, missing: [], cursors: all.cursors.filter(({ partition }) => partition === only) };
    return { found, name: describe(only ?? topic, subscription), loss: await count(found) };
  };
  const planned = await inspect();
  const { state, missing } = planned.found;
  warnIfIncomplete(context, state, subscription);
  const name = `${planned.name}${missing.length === 0 ? "" : `, except on ${describePartitions(missing)}`}`;
  const target = {
    topic: state.topic,
    subscription,
    ...(missing.length > 0 && { missingPartitions: missing.map(indexOf) }),
  };
  await discard(
    context,
    flags,
    { action: `${action} ${name}`, target, loss: planned.loss, isYesOptional },
    async (wasAsked) => {
      const { found, loss } = wasAsked ? await inspect() : planned;
      await move(found);
      // A seek disconnects the consumers, which ends a non-durable subscription.
      const after = subscriptionIn<AnySubscriptionStats>((await inspectTopic(context, topic)).stats, subscription);
      const backlog = after?.msgBacklog ?? 0;
      const where =
        found.cursors.length < state.partitions.length && missing.length === 0 ? "total backlog" : "backlog";
      return { text: `${done} ${name}`, detail: `${where} now ${backlog}`, json: { backlog }, loss };
    },
  );
}

async function find(context: Context, topic: string, subscription: string): Promise<Found> {
  const state = await inspectTopic(context, topic);
  const stats = subscriptionIn<AnySubscriptionStats>(state.stats, subscription);
  if (stats === undefined) throw notFound(topic, subscription);
  return { state, stats, cursors: cursorsOf(state, subscription), missing: partitionsWithout(state, subscription) };
}

function onEachCursor(
  context: Context,
  { cursors }: Found,
  change: (partition: string) => Promise<void>,
): Promise<void> {
  return onEachPartition(
    context,
    cursors.map(({ partition }) => partition),
    change,
  );
}

function backlogOf({ stats }: Found): Loss {
  return { count: stats.msgBacklog, unit: "entries" };
}

function requirePersistent(topic: string): void {
  if (isNonPersistent(topic))
    throw new CommandError(`${topic} is not persistent, so it stores no messages`, EXIT.usage);
}

function warnIfIncomplete({ terminal }: Context, state: TopicState, subscription: string): void {
  const missing = partitionsWithout(state, subscription);
  if (missing.length === 0 || !subscriptionIn<AnySubscriptionStats>(state.stats, subscription)?.isDurable) return;
  const problem = `subscription "${subscription}" is missing on ${describePartitions(missing)}, and retains no messages there`;
  terminal.note(`warning: ${problem}; "subscriptions create" completes it`);
}

/** Unlike a seek, skipping does not disconnect consumers. */
function warnAboutPrefetched({ terminal }: Context, { stats }: Found): void {
  if (stats.consumers.length > 0 && stats.msgBacklog > 0) {
    terminal.note("warning: connected consumers still process the messages that they have already received");
  }
}

function notFound(topic: string, subscription: string): CommandError {
  return new CommandError(`${describe(topic, subscription)} does not exist`, EXIT.notFound);
}

function describe(topic: string, subscription: string): string {
  return `subscription "${subscription}" of ${fullName(topic)}`;
}
