import type { AuthAction, Permissions } from "@pulsewire/admin";
import { TopicName } from "@pulsewire/protocol";
import { classicNameOf, isScalable } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { CommandError, EXIT } from "../errors.ts";
import { describeTarget, parseTarget, requireTopic, type Target } from "../policies/target.ts";

interface Grant {
  readonly role: string;
  readonly actions: readonly AuthAction[];
  /** A namespace, a topic or a partition. */
  readonly grantedOn: string;
}

interface AuthPolicies {
  readonly namespace_auth?: Permissions;
  readonly destination_auth?: Readonly<Record<string, Permissions>>;
}

export async function list(context: Context, name: string): Promise<void> {
  const { terminal } = context;
  const target = parseTarget(name);
  const grants = await grantsOf(context, target);
  const rows = grants.map((each) => ({ ...each, actions: terminal.isJson ? each.actions : each.actions.join(",") }));
  await terminal.list(rows, `No permissions are granted on ${describeTarget(target)}.`);
}

export async function grant(context: Context, name: string, role: string, added: readonly AuthAction[]): Promise<void> {
  const target = parseWholeTarget(name);
  // Pulsar's grant replaces the role's actions.
  const actions = [...new Set([...ownActions(await grantsOf(context, target), target, role), ...added])].sort();
  await replaceActions(context, target, role, actions);
  const text = `Granted ${added.join(", ")} to ${role}, which now has ${actions.join(", ")} on ${describeTarget(target)}`;
  await context.reportChange({ [target.level]: target.name, role, actions }, text);
}

export async function revoke(
  context: Context,
  name: string,
  role: string,
  named: readonly AuthAction[],
): Promise<void> {
  const target = parseWholeTarget(name);
  const isRevoked = (action: AuthAction): boolean => named.length === 0 || named.includes(action);
  const holding = (grants: readonly Grant[]): Grant[] =>
    grants.filter((each) => each.role === role && each.actions.some(isRevoked));
  const before = await grantsOf(context, target);
  const own = ownActions(before, target, role);
  const [revoked, actions] = [own.filter(isRevoked), own.filter((action) => !isRevoked(action))];
  if (revoked.length > 0) await replaceActions(context, target, role, actions);
  const others = holding(revoked.length > 0 ? await grantsOf(context, target) : before);
  const where = others.map((each) => `${each.actions.filter(isRevoked).join(", ")} on ${each.grantedOn}`);
  const remains = `${role} still has ${where.join(" and ")}; revoke it there`;
  const text = `${revoked.join(", ")} from ${role} on ${describeTarget(target)}`;
  if (others.length > 0 && (target.level === "topic" || revoked.length === 0)) {
    const done = revoked.length === 0 ? "revoked nothing" : `revoked ${text}`;
    throw new CommandError(`${done} on ${context.cluster}, but ${remains}`);
  }
  if (revoked.length === 0) {
    const what = named.length === 0 ? "permissions" : `${named.join(" or ")} permission`;
    throw new CommandError(`${role} has no ${what} on ${describeTarget(target)} on ${context.cluster}`, EXIT.notFound);
  }
  if (others.length > 0) context.terminal.note(`warning: ${remains}`);
  await context.reportChange({ [target.level]: target.name, role, actions, revoked }, `Revoked ${text}`);
}

/** Returns the grants on the target, on its namespace, and on the topics or partitions in it. */
async function grantsOf(context: Context, target: Target): Promise<Grant[]> {
  const { admin, signal } = context;
  await requireTopic(context, target);
  const policies = await admin.namespaces.getPolicies(target.namespace, { signal });
  const { namespace_auth = {}, destination_auth = {} } = (policies["auth_policies"] ?? {}) as AuthPolicies;
  const topics = Object.entries(destination_auth).filter(
    ([topic]) => target.level === "namespace" || overlaps(topic, target.name),
  );
  return [[target.namespace, namespace_auth] as const, ...topics]
    .flatMap(([grantedOn, roles]) =>
      // Pulsar stores an unknown action as null.
      Object.entries(roles).map(([role, actions]) => ({ role, actions: actions.filter(Boolean).sort(), grantedOn })),
    )
    .filter(({ actions }) => actions.length > 0)
    .sort((a, b) => a.role.localeCompare(b.role));
}

function ownActions(grants: readonly Grant[], { level, name }: Target, role: string): AuthAction[] {
  const isOwn = (on: string): boolean =>
    on === name || (level === "topic" && on.includes("://") && classic(on).equals(classic(name)));
  return [...new Set(grants.flatMap((each) => (each.role === role && isOwn(each.grantedOn) ? each.actions : [])))];
}

async function replaceActions(
  { admin: { namespaces, topics }, signal }: Context,
  { level, name }: Target,
  role: string,
  actions: readonly AuthAction[],
): Promise<void> {
  if (level === "topic") {
    if (actions.length === 0) await topics.revokePermissions(name, role, { signal });
    else await topics.grantPermission(name, role, actions, { signal });
  } else if (actions.length === 0) await namespaces.revokePermissionsOnNamespace(name, role, { signal });
  else await namespaces.grantPermissionOnNamespace(name, role, actions, { signal });
}

/** A client needs every partition, and the embedded broker keeps one set of grants for all of them. */
function parseWholeTarget(name: string): Target {
  const target = parseTarget(name);
  if (target.level === "namespace" || !classic(target.name).isPartition) return target;
  const whole = classic(target.name).partitionedTopic.toString();
  throw new CommandError(`${target.name} is a partition; use its topic, ${whole}`, EXIT.usage);
}

/** True for the same topic, and for a topic and one of its partitions. */
function overlaps(first: string, second: string): boolean {
  const [a, b] = [classic(first), classic(second)];
  return a.equals(b) || a.partitionedTopic.equals(b) || b.partitionedTopic.equals(a);
}

/** A migrated topic has grants under both of its names. */
function classic(topic: string): TopicName {
  return TopicName.parse(isScalable(topic) ? classicNameOf(topic) : topic);
}
