import { type CallOptions, PulsarError } from "@pulsewire/client";
import { isNonPersistent, parentTopicOf, partitionOf } from "@pulsewire/protocol/internal";
import type { PulsarAdmin } from "../admin.ts";
import { KEY_ORDER_RISK, type Step } from "../declare/changes.ts";
import { ClassicInspector } from "../declare/classic-inspector.ts";
import type { DeclaredTopic } from "../declare/declarations.ts";
import { scalableInspector } from "../declare/scalable-inspector.ts";
import { retryTransient, unlessMissing } from "../requests.ts";
import { type ClusterChange, type ClusterPlan, creationOf, subscriptionOf } from "./cluster-change.ts";

/** Pulsar forgets an unloaded non-persistent topic, and keeps its schemas. */
const UNLOAD =
  "turn off the deletion of inactive topics, stop its clients, unload it, and apply again. Deleting it would also delete the schemas of the persistent topic with its name";

/** Lists all of a topic's changes. An inspector only sees the next ones. */
export async function planTopic(
  admin: PulsarAdmin,
  declared: DeclaredTopic,
  all: readonly DeclaredTopic[],
  addsPartitions: boolean | undefined,
  call: CallOptions,
): Promise<ClusterPlan> {
  const { topic: target, kind } = declared;
  if (kind === "partition" && !(await unlessMissing(admin.topics.getPartitionedTopicMetadata(target, call)))) {
    const parent = all.find(({ topic }) => topic === parentTopicOf(target));
    if ((parent?.partitions ?? 0) > partitionOf(target)) return { changes: creationOf(declared), problems: [] };
    const text = `${target} does not exist; list its partitioned topic with enough partitions`;
    return { changes: [], problems: [{ kind: "topic", target, text }] };
  }
  // Compaction is planned with the other policies.
  const inspector =
    kind === "scalable"
      ? scalableInspector(admin, declared, call, true)
      : new ClassicInspector(admin, { ...declared, needsCompaction: false }, call);
  let changes: ClusterChange[];
  try {
    const steps = await retryTransient(call, () => inspector.nextSteps());
    changes = steps.map(({ change }) => fromTopicChange(change, declared));
  } catch (error) {
    if (!PulsarError.isPulsarError(error) || error.code !== "INVALID_CONFIGURATION") throw error;
    const [is, listed] = declared.partitions === 0 ? ["", "without"] : ["not ", "with"];
    const remedy =
      isNonPersistent(target) && declared.partitions !== 0 ? UNLOAD : "change the list, or use another topic";
    const text = `${target} is ${is}partitioned, but is listed ${listed} partitions; ${remedy}`;
    return { changes: [], problems: [{ kind: "topic", target, text }] };
  }
  const [first] = changes;
  if (first?.kind === "topic") return { changes: creationOf(declared), problems: [] };
  if (first?.kind !== "partitions") return { changes, problems: [] };
  const rest = await planTopic(admin, { ...declared, partitions: undefined }, all, false, call);
  if (addsPartitions) return { ...rest, changes: [first, ...rest.changes] };
  const text = `${target} has ${first.from} of ${first.to} partitions; ${KEY_ORDER_RISK}, then run "pulsewire apply" with --add-partitions`;
  return { ...rest, problems: [{ kind: "partitions", target, text }] };
}

export function fromTopicChange(change: Step["change"], declared: DeclaredTopic): ClusterChange {
  const { topic: target } = declared;
  switch (change.kind) {
    case "topicCreated":
      return creationOf(declared)[0] ?? { kind: "topic", target };
    case "partitionsAdded":
      return { kind: "partitions", target, from: change.from, to: change.to };
    case "partitionsRestored":
      return { kind: "missing-partitions", target, indexes: change.indexes };
    case "subscriptionCreated":
      return subscriptionOf(declared, change.subscription);
    case "compactionEnabled":
      return { kind: "compaction", target };
  }
}
