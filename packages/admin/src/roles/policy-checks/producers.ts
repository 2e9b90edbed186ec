// The policies that refuse a kind of producer or message.
import { DEAD_LETTER_SUFFIX, domainOf, RETRY_SUFFIX } from "@pulsewire/protocol/internal";
import type { DelayedDeliveryPolicies } from "../../policies.ts";
import { unlessMissing } from "../../requests.ts";
import type { ClusterState } from "../cluster-state.ts";
import { requiredGrants } from "./permissions.ts";
import { type Finding, missingGrants, type Scope } from "./policy-check.ts";

export async function* checkEncryption(scope: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  const { target, uses } = scope;
  for (const { role, producer } of uses) {
    if (producer === undefined || producer.isEncrypted) continue;
    if (!(await cluster.policy<boolean>("encryption-required", target))) return;
    const grants = missingGrants(await requiredGrants(scope, cluster), role, "produce");
    yield {
      kind: "encryption-required",
      text: `${target} requires encryption, but the list of ${role} shows no encryptionKeys; give them to its producer, or use another namespace`,
      // A role that already has access may be running, with keys from outside the file.
      isUncertain: producer.isEncrypted === undefined || grants.length === 0,
      heldBack: grants,
    };
  }
}

/** With this policy, a topic that has a schema refuses producers without one. */
export async function* checkSchemaValidation(
  { target, uses, changes }: Scope,
  cluster: ClusterState,
): AsyncIterable<Finding> {
  // Retries and dead letters take their topic's schema.
  if ([DEAD_LETTER_SUFFIX, RETRY_SUFFIX].some((suffix) => target.endsWith(`-${suffix}`))) return;
  const heldBack = changes.filter(({ kind }) => kind === "schema");
  const isTyped = uses.some(({ schema }) => schema?.info && schema.info.type !== "AUTO_CONSUME");
  const writers = uses.filter(({ actions }) => actions?.includes("produce"));
  const typedRoles = writers
    .filter(({ schema, producer }) => schema?.info ?? producer?.hasSchema)
    .map(({ role }) => role);
  const untyped = writers.filter(
    ({ role, producer }) => producer?.hasSchema === false || (isTyped && !typedRoles.includes(role)),
  );
  if (untyped.length + heldBack.length === 0 || !(await cluster.policy<boolean>("schema-validation", target))) return;
  const stored = (await unlessMissing(cluster.admin.schemas.getAllSchemas(target, cluster.call))) ?? [];
  if (!isTyped && stored.length === 0) return;
  for (const { role } of untyped) {
    const text = `${role} publishes to ${target} without a schema, which schema-validation forbids once the topic has one; use the definition there too`;
    // If the file contradicts itself, `--allow` must not accept that.
    yield { kind: isTyped && !typedRoles.includes(role) ? "schema" : "schema-validation", text, heldBack };
  }
  if (untyped.length > 0 || stored.length > 0) return;
  const all = [...(await cluster.stats(target)).values()];
  if (!all.some(({ publishers, storageSize }) => publishers.length > 0 || storageSize > 0)) return;
  const text = `${target} has producers or messages without a schema, and its first schema would stop those producers; turn off schema-validation until they all have one`;
  yield { kind: "schema-validation", text, heldBack };
}

export async function* checkDelay({ target, uses }: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  for (const { role, maxDelayMs = 0 } of uses) {
    if (maxDelayMs === 0) continue;
    const policy = await cluster.policy<DelayedDeliveryPolicies>("delayed-delivery", target);
    const limit = policy?.active ? Number(policy.maxDeliveryDelayInMillis ?? 0) : 0;
    if (limit <= 0 || maxDelayMs <= limit) continue;
    const text = `${role} delays messages on ${target} by up to ${maxDelayMs} ms, but delayed-delivery allows ${limit}; lower retry.maxDelayMs, or raise the limit`;
    yield { kind: "delayed-delivery", text };
  }
}

export async function* checkTermination({ target, uses }: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  const writer = uses.find(({ producer }) => producer !== undefined);
  const [first] = await cluster.partitions(target);
  if (writer === undefined || first === undefined || domainOf(target) !== "persistent") return;
  const stats = await unlessMissing(
    cluster.admin.topics.getInternalStats(writer.topic === target ? first : writer.topic, cluster.call),
  );
  if (stats?.state !== "Terminated") return;
  yield {
    kind: "terminated",
    text: `${writer.role} publishes to ${writer.topic}, which is terminated; use another topic`,
  };
}
