// Owns the question of which policy is in effect. The first that is set wins: the topic's local policy, its global
// policy, the namespace's, then the broker's default. Pulsar's `applied=true` skips the global policy, and several
// routes ignore it.
import { isDeepStrictEqual } from "node:util";
import type { CallOptions } from "@pulsewire/client";
import { PulsarAdminError } from "../errors.ts";
import { namespacePath, parseAnyTopic } from "../paths.ts";
import { isDenied } from "../requests.ts";
import { isEmptyRate } from "./check.ts";
import { isSameValue, PolicyClient } from "./policy-client.ts";
import type { Level, Policy } from "./table.ts";

/** A policy's value, and where it is set. The value is undefined for a broker's default that it does not report. */
export interface Setting {
  readonly value: unknown;
  /** `global` is a topic's policy for all clusters. */
  readonly source: Level | "global" | "broker";
}

/** Returns the policy in effect on a topic or namespace, depending on the client's level. */
export async function policyInEffect(
  client: PolicyClient,
  policy: Policy,
  target: string,
  call: CallOptions,
): Promise<Setting> {
  const own = await valueAt(client, policy, target, call);
  if (own !== undefined) return { value: own, source: client.level };
  const inherited = await inheritedPolicy(client, policy, target, call);
  // Asked for an applied quota, Pulsar writes its default quotas into the namespace's policies.
  if (client.level === "namespace" || policy.topic === undefined || policy.quotaType !== undefined) return inherited;
  if (inherited.source !== "broker" && policy.topic.unset === undefined) return inherited;
  // Only the applied value shows the broker's default, or whether a topic's `false` is set.
  const value = await unlessUnsupported(client.get(policy, target, call, "?applied=true"));
  if (value === undefined || isDeepStrictEqual(value, []) || isSameValue(policy, inherited.value, value))
    return inherited;
  return { value, source: inherited.source === "broker" ? "broker" : "topic" };
}

/** Returns the value in effect on a topic, even if the role may not read the namespace's policies. */
export async function appliedValue(
  client: PolicyClient,
  policy: Policy,
  topic: string,
  call: CallOptions,
): Promise<unknown> {
  try {
    return (await policyInEffect(client, policy, topic, call)).value;
  } catch (error) {
    // The namespace is read only if the topic has no global policy, so the broker's applied value is right.
    if (!isDenied(error) || !error.message.startsWith(`GET ${namespacePath(namespaceOf(topic))}/`)) throw error;
    const value = await client.get(policy, topic, call, "?applied=true");
    if (value === undefined || isEmptyRate(policy, value)) throw error;
    return value;
  }
}

/** Returns the policy that would be in effect without the target's own. */
export async function inheritedPolicy(
  client: PolicyClient,
  policy: Policy,
  target: string,
  call: CallOptions,
): Promise<Setting> {
  if (client.level === "namespace") {
    // A policy that cannot be removed reads as the value in effect.
    return { value: policy.namespace?.remove === "never" ? policy.namespace.unset : undefined, source: "broker" };
  }
  const value = policy.topic?.isLocalOnly ? undefined : await valueAt(client, policy, target, call, "?isGlobal=true");
  if (value !== undefined) return { value, source: "global" };
  return await policyInEffect(new PolicyClient(client.service, "namespace"), policy, namespaceOf(target), call);
}

function namespaceOf(topic: string): string {
  return parseAnyTopic(topic).namespace.toString();
}

/** Returns undefined unless the policy is set at the client's level. */
async function valueAt(
  client: PolicyClient,
  policy: Policy,
  target: string,
  call: CallOptions,
  query?: string,
): Promise<unknown> {
  const route = policy[client.level];
  if (route === undefined) return undefined;
  const value = await unlessUnsupported(client.get(policy, target, call, query));
  return isDeepStrictEqual(value, route.unset) || isEmptyRate(policy, value) ? undefined : value;
}

/** A broker may have topic policies disabled, or be too old for one. */
function unlessUnsupported(request: Promise<unknown>): Promise<unknown> {
  return request.catch((error: unknown) => {
    if (!(error instanceof PulsarAdminError) || ![405, 501].includes(error.status)) throw error;
  });
}
