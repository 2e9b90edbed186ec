// Commands that move a subscription.
import { describePartitions, mapLimited, subscriptionPath } from "@pulsewire/admin/internal";
import { partitionOf as indexOf, isNonPersistent, isScalable, reasonOf } from "@pulsewire/protocol/internal";
import type { Position } from "../../arguments.ts";
import type { Context } from "../../context.ts";
import { type DiscardFlags, discard } from "../../discard.ts";
import { CommandError, EXIT } from "../../errors.ts";
import { COMPACTION, otherClustersOf } from "../../holdings.ts";
import { type Loss, totalLoss } from "../../loss.ts";
import { parseId, partitionOf } from "../../messages/receiving.ts";
import { seekLoss } from "../../seek-loss.ts";
import { type AnySubscriptionStats, inspectTopic, subscriptionIn } from "../../topic-stats.ts";
import { ReplayedParts } from "../dead-letters/replayed-parts.ts";
import * as scalable from "../scalable-subscriptions.ts";
import { backlogOf, describe, type Found, find, notFound, withCompacted } from "./find.ts";

export async function clear(context: Context, topic: string, subscription: string, flags: DiscardFlags): Promise<void> {
  const { admin, signal } = context;
  await moveCursors(context, topic, subscription, flags, {
    verbs: ["Clear", "Cleared"],
    count: backlogOf,
    move: async (found) => {
      if (isScalable(topic)) await admin.scalableTopics.clearBacklog(topic, subscription, { signal });
      // A non-persistent topic has no backlog, and Apache Pulsar answers with a server error.
      else if (!isNonPersistent(topic)) await admin.topics.skipAllMessages(topic, subscription, { signal });
      warnAboutPrefetched(context, found);
      await finishReplicatedMove(context, found, subscription);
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
  const keepsCompacted = target === "earliest" && subscription !== COMPACTION;
  const common = { verbs: ["Move", "Moved"], asksOnlyAboutLoss: true, keepsCompacted } as const;
  requirePersistent(topic);
  if (!isScalable(topic)) {
    return await moveCursors(context, topic, subscription, flags, {
      ...common,
      ...(typeof target === "object" && { select: (names) => partitionOf(target, names) }),
      count: async ({ cursors }) =>
        totalLoss(await mapLimited(cursors, (each) => seekLoss(context, each, subscription, target))),
      move: async (found, where) => {
        await admin.topics.resetCursor(where, subscription, target, { signal });
        await finishReplicatedMove(context, found, subscription);
        await mapLimited(found.cursors, ({ partition, stats }) =>
          ReplayedParts.clear(context, partition, subscription, stats),
        );
      },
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
    move: async (found, where) => {
      // Asking for more would also skip entries that arrive after the count.
      const limit = count(found).count;
      if (limit === 0) return;
      await admin.topics.skipMessages(where, subscription, limit, { signal });
      await finishReplicatedMove(context, found, subscription);
      warnAboutPrefetched(context, found);
    },
  });
}

interface Move {
  readonly verbs: readonly [action: string, done: string];
  readonly asksOnlyAboutLoss?: boolean;
  readonly keepsCompacted?: boolean;
  /** Limits the move to one of the partitions. */
  readonly select?: (partitions: readonly string[], found: Found) => string;
  readonly count: (found: Found) => Loss | Promise<Loss>;
  /** @param where the topic, or the selected partition */
  readonly move: (found: Found, where: string) => Promise<void>;
}

/** Moves a subscription on the partitions that have it, and reports the new backlog. */
async function moveCursors(
  context: Context,
  topic: string,
  subscription: string,
  flags: DiscardFlags,
  { verbs: [action, done], asksOnlyAboutLoss = false, keepsCompacted, select, count, move }: Move,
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
    const backlog = await count(found);
    const loss = keepsCompacted ? backlog : await withCompacted(context, found, subscription, backlog);
    return { found, where: only ?? topic, loss };
  };
  const planned = await inspect();
  const { state, missing } = planned.found;
  const name = `${describe(planned.where, subscription)}${missing.length === 0 ? "" : `, except on ${describePartitions(missing)}`}`;
  const target = {
    topic: state.topic,
    subscription,
    ...(missing.length > 0 && { missingPartitions: missing.map(indexOf) }),
  };
  await discard(
    context,
    flags,
    { action: `${action} ${name}`, target, loss: planned.loss, asksOnlyAboutLoss },
    async (wasAsked) => {
      const { found, loss } = wasAsked ? await inspect() : planned;
      await move(found, planned.where);
      // A seek disconnects the consumers, which ends a non-durable subscription.
      const after = subscriptionIn<AnySubscriptionStats>((await inspectTopic(context, topic)).stats, subscription);
      const backlog = after?.msgBacklog ?? 0;
      const label =
        found.cursors.length < state.partitions.length && missing.length === 0 ? "total backlog" : "backlog";
      return { text: `${done} ${name}`, detail: `${label} now ${backlog}`, json: { backlog }, loss };
    },
  );
}

function requirePersistent(topic: string): void {
  if (isNonPersistent(topic))
    throw new CommandError(`${topic} is not persistent, so it stores no messages`, EXIT.usage);
}

/** Pulsar does not replicate a move. It also drops the stored replicated flag, which shows once the topic is reloaded. */
async function finishReplicatedMove(
  { admin, signal, terminal }: Context,
  { state, cursors }: Found,
  subscription: string,
): Promise<void> {
  const others = [...new Set(state.partitions.flatMap(({ stats }) => otherClustersOf(stats ?? {})))].join(", ");
  if (others === "") return;
  const replicated = cursors.filter(({ stats }) => stats["isReplicated"] === true);
  const later = replicated.length === 0 ? "" : "; later acknowledgements remove any skipped messages there too";
  terminal.note(`warning: this moves the subscription only in this cluster, and not in ${others}${later}`);
  await mapLimited(replicated, async ({ partition }) => {
    const path = `${subscriptionPath(partition, subscription)}/replicatedSubscriptionStatus`;
    await admin.request("POST", path, { body: true, signal }).catch((error: unknown) => {
      terminal.note(`warning: ${describe(partition, subscription)} may stop being replicated: ${reasonOf(error)}`);
    });
  });
}

/** Unlike a seek, skipping does not disconnect consumers. */
function warnAboutPrefetched({ terminal }: Context, { stats }: Found): void {
  if (stats.consumers.length > 0 && stats.msgBacklog > 0) {
    terminal.note("warning: connected consumers still process the messages that they have already received");
  }
}
