/** Authorization options. Permissions come from tenant admin roles and from grants on namespaces and topics. */
export interface AuthorizationOptions {
  /** Roles with all permissions. Default: none. */
  readonly superUserRoles?: readonly string[] | undefined;
  /**
   * Roles of Pulsar proxies. A proxy must name its client in `original_principal` (over HTTP, `X-Original-Principal`),
   * and both roles then need the permission. Default none.
   */
  readonly proxyRoles?: readonly string[] | undefined;
  /**
   * Allows a leading or trailing `*` wildcard in a granted role, like Pulsar's `authorizationAllowWildcardsMatching`.
   * Default: false.
   */
  readonly allowWildcardsMatching?: boolean | undefined;
}
