import type { TopicName } from "@pulsewire/protocol";
import type { Catalog } from "../catalog/catalog.ts";
import type { AuthorizationOptions } from "./authorization-options.ts";

export type TopicAction = "produce" | "consume" | "lookup";

/** Checks permissions. Allows everything if authorization is disabled. */
export interface Authorization {
  mayUse(role: string | undefined, topic: TopicName, action: TopicAction, subscription?: string): boolean;
  /** Whether the role is a superuser or an admin of the tenant. */
  mayAdminister(role: string | undefined, tenant: string | undefined): boolean;
  /** Whether the pair is valid: a proxy role must name a client that is not a proxy, and no other role may name one. */
  mayActFor(role: string | undefined, originalPrincipal: string | undefined): boolean;
  /** Whether the role may present itself as a proxy. */
  mayProxy(role: string | undefined): boolean;
}

type Grants = Readonly<Record<string, readonly string[]>>;
type AuthorizationCatalog = Pick<Catalog, "hasNamespace" | "namespacePolicies" | "tenant" | "topicPolicies">;

/**
 * Authorizes superusers, tenant admins, and roles in the `authPolicies` of the namespace, the topic or its partitioned
 * topic. Allows everything if `options` is undefined.
 */
export function createAuthorization(
  options: AuthorizationOptions | undefined,
  catalog: AuthorizationCatalog,
): Authorization {
  if (options === undefined)
    return { mayUse: () => true, mayAdminister: () => true, mayActFor: () => true, mayProxy: () => true };
  const superUsers = new Set(options.superUserRoles);
  const proxyRoles = new Set<string | undefined>(options.proxyRoles);
  const allowsWildcards = options.allowWildcardsMatching ?? false;

  const mayAdminister = (role: string | undefined, tenant: string | undefined): boolean => {
    if (role === undefined) return false;
    if (superUsers.has(role)) return true;
    return tenant !== undefined && (catalog.tenant(tenant)?.adminRoles.includes(role) ?? false);
  };

  const isGranted = (role: string, topic: TopicName, action: string): boolean => {
    if (!catalog.hasNamespace(topic.namespace)) return false;
    const grants = [
      catalog.namespacePolicies(topic.namespace).authPolicies,
      catalog.topicPolicies(topic).authPolicies,
      topic.isPartition ? catalog.topicPolicies(topic.partitionedTopic).authPolicies : undefined,
    ];
    return grants.some((each) => each !== undefined && grantsAction(each, role, action, allowsWildcards));
  };

  const mayUse = (role: string | undefined, topic: TopicName, action: TopicAction): boolean => {
    if (role === undefined) return false;
    if (mayAdminister(role, topic.tenant)) return true;
    // Produce or consume permission implies lookup permission.
    if (action === "lookup") return isGranted(role, topic, "produce") || isGranted(role, topic, "consume");
    return isGranted(role, topic, action);
  };

  const mayProxy = (role: string | undefined): boolean => proxyRoles.has(role);

  const mayActFor = (role: string | undefined, originalPrincipal: string | undefined): boolean =>
    originalPrincipal === undefined ? !mayProxy(role) : mayProxy(role) && !mayProxy(originalPrincipal);

  return { mayUse, mayAdminister, mayActFor, mayProxy };
}

function grantsAction(grants: Grants, role: string, action: string, allowsWildcards: boolean): boolean {
  if (Object.hasOwn(grants, role) && grants[role]?.includes(action)) return true;
  if (!allowsWildcards) return false;
  return Object.entries(grants).some(([granted, actions]) => actions.includes(action) && isWildcardFor(granted, role));
}

function isWildcardFor(granted: string, role: string): boolean {
  if (granted.endsWith("*")) return role.startsWith(granted.slice(0, -1));
  return granted.startsWith("*") && role.endsWith(granted.slice(1));
}
