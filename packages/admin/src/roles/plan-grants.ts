import type { CallOptions } from "@pulsewire/client";
import { isScalable } from "@pulsewire/protocol/internal";
import type { PulsarAdmin } from "../admin.ts";
import type { AuthAction, Permissions, Policies } from "../policies.ts";
import { unlessMissing } from "../requests.ts";
import type { ClusterPlan } from "./cluster-change.ts";
import { isNamespace } from "./wanted.ts";

interface AuthPolicies {
  readonly namespace_auth?: Permissions;
  readonly destination_auth?: Readonly<Record<string, Permissions>>;
  readonly subscription_auth_roles?: Readonly<Record<string, readonly string[]>>;
}

export function authPoliciesOf(policies: Policies | undefined): AuthPolicies {
  return policies?.["auth_policies"] ?? {};
}

/** @param policies those of the target's namespace, or undefined if it does not exist */
export async function planGrant(
  admin: PulsarAdmin,
  {
    role,
    target,
    actions,
  }: { readonly role: string; readonly target: string; readonly actions: readonly AuthAction[] },
  policies: Policies | undefined,
  call: CallOptions,
): Promise<Pick<ClusterPlan, "changes">> {
  const { namespace_auth: inherited, destination_auth: byTopic } = authPoliciesOf(policies);
  const of = (permissions: Permissions | undefined): readonly AuthAction[] =>
    permissions !== undefined && Object.hasOwn(permissions, role) ? (permissions[role] ?? []) : [];
  const kept = of(isNamespace(target) ? inherited : byTopic?.[target]);
  // A topic:// name may stand for a classic topic, which has its grants under that name.
  const effective = isScalable(target) ? of(await unlessMissing(admin.topics.getPermissions(target, call))) : [];
  const own = [...new Set([...kept, ...effective.filter((action) => !of(inherited).includes(action))])];
  const missing = actions.filter((action) => !own.includes(action) && !of(inherited).includes(action));
  return { changes: missing.length === 0 ? [] : [{ kind: "grant", target, role, actions: missing, kept: own }] };
}
