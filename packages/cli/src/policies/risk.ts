// Decides whether a change of policy can discard messages, and counts them.
import { mapLimited, type Policy, partitionsOf, unlessMissing, valueTypeOf } from "@pulsewire/admin/internal";
import { isSystemTopic } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import type { Loss } from "../discard.ts";
import { unless } from "../requests.ts";
import { counted } from "../terminal/text.ts";
import type { Target } from "./target.ts";

export interface Risk {
  readonly atRisk: Loss;
  readonly text: string;
}

/** An undefined value is the broker's default, which only a superuser can read. It may be anything. */
export function keepsLess(policy: Policy, before: unknown, after: unknown): boolean {
  const type = valueTypeOf(policy);
  if (type.keeps === undefined) return false;
  const [was, will] = [before, after].map((value) => (value === undefined ? undefined : type.keeps?.(value)));
  return Object.keys(was ?? will ?? {}).some((measure) => (will?.[measure] ?? 0) < (was?.[measure] ?? Infinity));
}

/** The count is an upper bound: the broker decides later which of these entries the policy covers. */
export async function riskOf(
  context: Context,
  target: Target,
  { from, effect }: NonNullable<Policy["discards"]>,
): Promise<Risk> {
  const { admin, signal } = context;
  const count = async (topic: string): Promise<number> => {
    if (from === "storage") return Number((await admin.topics.getInternalStats(topic, { signal })).numberOfEntries);
    const { subscriptions } = await admin.topics.getStats(topic, { signal });
    return sum(Object.values(subscriptions).map(({ msgBacklog }) => Number(msgBacklog)));
  };
  const topics = (await topicsOf(context, target)).filter((topic) => topic.startsWith("persistent://"));
  const entries = sum(await mapLimited(topics, async (topic) => (await unlessMissing(count(topic))) ?? 0));
  const scalable = target.level === "namespace" ? await scalableTopicsOf(context, target.name) : [];
  const others = scalable.length === 0 ? "" : `, and those of ${counted(scalable.length, "scalable topic")}`;
  return {
    atRisk: { count: entries, unit: "entries", bound: scalable.length === 0 ? "up to" : "at least" },
    text: `the broker ${effect}; at risk now: up to ${counted(entries, "entry", "entries")}${others}`,
  };
}

async function topicsOf({ admin, signal }: Context, { level, name }: Target): Promise<string[]> {
  if (level === "namespace")
    return (await admin.topics.getList(name, { signal })).filter((topic) => !isSystemTopic(topic));
  const { partitions } = await admin.topics.getPartitionedTopicMetadata(name, { signal });
  return partitionsOf(name, partitions);
}

async function scalableTopicsOf({ admin, signal }: Context, namespace: string): Promise<string[]> {
  return (await unless(admin.scalableTopics.listScalableTopics(namespace, { signal }), "NOT_SUPPORTED")) ?? [];
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
