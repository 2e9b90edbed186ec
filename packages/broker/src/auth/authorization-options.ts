/** What roles may do: what tenants (admin roles) and policies (grants on namespaces and topics) say. */
export interface AuthorizationOptions {
  /** Roles that may do everything. Default none. */
  readonly superUserRoles?: readonly string[] | undefined;
  /**
   * Roles of Pulsar proxies. A proxy must name its client in `original_principal` (over HTTP, `X-Original-Principal`),
   * and both roles then need the permission. Default none.
   */
  readonly proxyRoles?: readonly string[] | undefined;
  /**
   * True: a `*` at the end or the beginning of a role in a grant stands for any text, as with Pulsar's
   * `authorizationAllowWildcardsMatching`. Default false.
   */
  readonly allowWildcardsMatching?: boolean | undefined;
}
