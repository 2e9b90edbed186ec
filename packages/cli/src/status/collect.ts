// Reads the statistics of every partition and segment of a namespace.
import { namespacePath, type TopicStats } from "@pulsewire/admin";
import { classicNameOf, parentTopicOf, partitionOf, restPathOf } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { codeOf } from "../errors.ts";
import { unless } from "../requests.ts";
import { readDueTimes } from "./due-times.ts";
import { withoutMarkers } from "./markers.ts";
import type { DueTimes } from "./state.ts";

/** A partition, a segment or a whole topic. */
export interface Part {
  readonly name: string;
  /** -1 for a non-partitioned topic. */
  readonly index: number;
  readonly stats: Pick<TopicStats, "msgRateIn" | "storageSize" | "subscriptions"> & {
    readonly ongoingTxnCount?: unknown;
  };
  /** Reading a large namespace can take minutes, which must not make its first topics look stalled. */
  readonly readAtMs?: number;
  /** By subscription name. */
  readonly dueTimes?: ReadonlyMap<string, DueTimes>;
}

export interface Snapshot {
  /** By topic name, in alphabetical order. */
  readonly topics: ReadonlyMap<string, readonly Part[]>;
  /** Why a topic or partition could not be read, by its name. */
  readonly failures: ReadonlyMap<string, unknown>;
}

/** Starts all requests at once. The admin client queues them, and fails the whole queue if a broker hangs. */
export async function collect(context: Context, namespace: string): Promise<Snapshot> {
  const { admin, signal } = context;
  const [classic, scalable = []] = await Promise.all([
    // Non-persistent topics have no backlog, and listing them needs every broker.
    admin.request<string[]>("GET", `${namespacePath(namespace)}/topics`, { query: { mode: "PERSISTENT" }, signal }),
    unless(admin.scalableTopics.listScalableTopics(namespace, { signal }), "NOT_SUPPORTED"),
  ]);
  const failures = new Map<string, unknown>();
  const attempt = (name: string, read: Promise<Part[]>): Promise<Part[]> =>
    read.catch((error: unknown) => {
      signal.throwIfAborted();
      // A topic may be deleted after it was listed.
      if (codeOf(error) !== "NOT_FOUND") failures.set(name, error);
      return [];
    });
  // A migrated topic is listed under both names. Its segments include the former partitions.
  const migrated = new Set(scalable.map(classicNameOf));
  const parts = await Promise.all([
    // The totals of a partitioned topic lack the consumers' hosts, and silently leave out a partition that fails.
    ...classic.filter((name) => !migrated.has(parentTopicOf(name))).map((name) => attempt(name, partOf(context, name))),
    ...scalable.map((name) => attempt(name, segmentsOf(context, name))),
  ]);
  const topics = new Map<string, Part[]>();
  const all = parts.flat().map((part) => ({ topic: parentTopicOf(part.name), part }));
  all.sort((a, b) => Number(a.topic > b.topic) - Number(a.topic < b.topic) || a.part.index - b.part.index);
  for (const { topic, part } of all) (topics.get(topic) ?? topics.set(topic, []).get(topic))?.push(part);
  return { topics, failures };
}

async function partOf(context: Context, name: string): Promise<Part[]> {
  const { topics } = context.admin;
  const options = { getPreciseBacklog: true, signal: context.signal };
  const stats = await topics.getStats(name, { ...options, getEarliestTimeInBacklog: true }).catch((error: unknown) => {
    // The age is read from storage, which may be what is broken.
    if (codeOf(error) !== "SERVER_ERROR") throw error;
    return topics.getStats(name, options);
  });
  const readAtMs = Date.now();
  const dueTimes = await readDueTimes(context, name, stats, readAtMs);
  return [{ name, index: partitionOf(name), stats: await withoutMarkers(context, name, stats), readAtMs, dueTimes }];
}

async function segmentsOf({ admin, signal }: Context, name: string): Promise<Part[]> {
  const { segments } = await admin.scalableTopics.getMetadata(name, { signal });
  const path = `/admin/v2/scalable${restPathOf(name).replace(/^\w+/, "")}/segments`;
  const parts = Object.values(segments).map(async ({ segmentId: index }) => {
    // The broker deletes a sealed segment once it is consumed.
    const stats = await unless(admin.request<TopicStats>("GET", `${path}/${index}/stats`, { signal }), "NOT_FOUND");
    return stats === undefined ? [] : [{ name, index, stats, readAtMs: Date.now() }];
  });
  return (await Promise.all(parts)).flat();
}
