import type { CallOptions } from "@pulsewire/client";
import { isScalable } from "@pulsewire/protocol/internal";
import type { PulsarAdmin } from "../admin.ts";
import { enableCompaction } from "../declare/compaction.ts";
import { convergeTopics } from "../declare/declare-topics.ts";
import { PulsarAdminError } from "../errors.ts";
import { policyClientOf } from "../policies/methods.ts";
import { withReadCache } from "../read-cache.ts";
import { retryTransient } from "../requests.ts";
import { hasScalable } from "../scalable/same-name.ts";
import type { ClusterChange } from "./cluster-change.ts";
import type { ClusterNeeds } from "./cluster-declaration.ts";
import { planGrant } from "./plan-grants.ts";
import { retentionChange } from "./plan-policies.ts";
import { fromTopicChange } from "./plan-topics.ts";
import { isNamespace, namespaceOf } from "./wanted.ts";

/**
 * Makes a plan's changes in order, and stops at the first failure. Another run may make the same changes at once.
 *
 * @param onChange called after each change
 */
export async function applyChanges(
  admin: PulsarAdmin,
  { topics }: ClusterNeeds,
  changes: readonly ClusterChange[],
  call: CallOptions,
  onChange: (change: ClusterChange) => void,
): Promise<void> {
  for (const change of changes.filter(({ kind }) => kind === "namespace")) {
    await admin.namespaces.createNamespace(change.target, call).then(() => onChange(change), unlessCreatedMeanwhile);
  }
  const kindsOf = (topic: string): string[] => changes.filter(({ target }) => target === topic).map(({ kind }) => kind);
  const changing = topics
    .filter(({ topic }) => kindsOf(topic).some((kind) => TOPIC_KINDS.includes(kind)))
    .map((declared) => {
      const setsCount = kindsOf(declared.topic).some((kind) => kind === "topic" || kind === "partitions");
      // A problem may have held a subscription back.
      const isPlanned = (name: string): boolean =>
        changes.some(
          (change) => change.kind === "subscription" && change.target === declared.topic && change.name === name,
        );
      const subscriptions = new Map([...declared.subscriptions].filter(([name]) => isPlanned(name)));
      return {
        ...declared,
        subscriptions,
        needsCompaction: false,
        partitions: setsCount ? declared.partitions : undefined,
      };
    });
  const growing = new Set(changes.filter(({ kind }) => kind === "partitions").map(({ target }) => target));
  await convergeTopics(admin, changing, growing, call, (change, declared) =>
    onChange(fromTopicChange(change, declared)),
  );
  let prefetched: CallOptions | undefined;
  // One at a time, because Pulsar fails concurrent changes to the policies of one namespace.
  for (const [index, change] of changes.entries()) {
    const next = changes[index + 1];
    const isMade = await retryTransient(call, (attempt) => {
      const own = (attempt === 0 && prefetched) || call;
      // Each attempt prefetches again, because another client may change the next grant during the pause.
      prefetched = isClassicGrant(change) && isClassicGrant(next) ? prefetchGrant(admin, next.target, call) : undefined;
      return applyToTopic(admin, change, own);
    });
    if (isMade) onChange(change);
  }
}

/**
 * Grants on classic topics do not affect each other, because a plan has one for each role and topic. A topic inherits
 * the grants of its namespace, and a `topic://` name shares those of a classic topic.
 */
function isClassicGrant(change: ClusterChange | undefined): change is ClusterChange & { kind: "grant" } {
  return change?.kind === "grant" && !isNamespace(change.target) && !isScalable(change.target);
}

/** Starts the two reads that precede a grant, and returns options that cache them. The grant reports any failure. */
function prefetchGrant(admin: PulsarAdmin, topic: string, call: CallOptions): CallOptions {
  const cached = withReadCache(call);
  void Promise.allSettled([
    admin.namespaces.getPolicies(namespaceOf(topic), cached),
    hasScalable(policyClientOf(admin.namespaces).service, topic, cached),
  ]);
  return cached;
}

const TOPIC_KINDS: readonly string[] = ["topic", "partitions", "missing-partitions", "subscription"];

/** Returns whether it has made the change. */
async function applyToTopic(admin: PulsarAdmin, change: ClusterChange, call: CallOptions): Promise<boolean> {
  const { target } = change;
  if (change.kind === "grant") return await grant(admin, change, call);
  if (change.kind === "schema") await admin.schemas.createSchema(target, change.schema, call);
  else if (change.kind === "compaction") await enableCompaction(admin, target, call);
  else if (change.kind === "retention") {
    // A new topic may have got more from the broker's default, which only a superuser's plan can see.
    const applied = await admin.topicPolicies.getRetention(target, { ...call, applied: true });
    const raise = retentionChange(target, change.minutes, applied);
    if (raise === undefined) return false;
    const retention = { retentionTimeInMinutes: raise.minutes, retentionSizeInMB: raise.megabytes };
    await admin.topicPolicies.setRetention(target, retention, call);
  } else if (change.kind === "keep-idle") {
    const idle = { deleteWhileInactive: false, inactiveTopicDeleteMode: "delete_when_no_subscriptions" } as const;
    await admin.topicPolicies.setInactiveTopicPolicies(target, idle, call);
  } else return false;
  return true;
}

/** Reads the role's actions again, because the call replaces them, and they may have changed since the plan. */
async function grant(
  admin: PulsarAdmin,
  planned: ClusterChange & { kind: "grant" },
  call: CallOptions,
): Promise<boolean> {
  const { target, role } = planned;
  const policies = await admin.namespaces.getPolicies(namespaceOf(target), call);
  const [change] = (await planGrant(admin, planned, policies, call)).changes;
  if (change?.kind !== "grant") return false;
  const actions = [...change.kept, ...change.actions];
  if (isNamespace(target)) await admin.namespaces.grantPermissionOnNamespace(target, role, actions, call);
  else await admin.topics.grantPermission(target, role, actions, call);
  return true;
}

function unlessCreatedMeanwhile(error: unknown): void {
  if (!(error instanceof PulsarAdminError) || error.code !== "CONFLICT") throw error;
}
