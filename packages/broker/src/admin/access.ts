import { ServerError } from "@pulsewire/protocol";
import type { Authorization } from "../auth/authorization.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { ServerFailure } from "../server-failure.ts";
import type { AdminRequest } from "./admin-request.ts";
import { namespaceOf, topicOf } from "./topic-target.ts";

/**
 * The permission a route requires: none, any authenticated role, superuser, admin of the tenant in the path, a grant on
 * the namespace in the path (`list`), or an action on the topic in the path.
 */
export type Access =
  "public" | "authenticated" | "superuser" | "tenant-admin" | "list" | "lookup" | "produce" | "consume";

/** @throws ServerFailure 401 or 403 if the role lacks the route's permission */
export function checkAccess(
  { authorization }: Pick<BrokerCore, "authorization">,
  access: Access,
  request: AdminRequest,
): void {
  if (access === "public" || access === "authenticated") return;
  const { role } = request;
  // A proxy may forward its client's own credential over HTTP, in which case the header repeats the role.
  const originalPrincipal = request.http.originalPrincipal === role ? undefined : request.http.originalPrincipal;
  if (!authorization.mayActFor(role, originalPrincipal)) {
    throw unauthorized("The role and X-Original-Principal do not match proxyRoles");
  }
  checkRole(authorization, access, request, role);
  if (originalPrincipal !== undefined) checkRole(authorization, access, request, originalPrincipal);
}

function checkRole(
  authorization: Authorization,
  access: Exclude<Access, "public" | "authenticated">,
  request: AdminRequest,
  role: string | undefined,
): void {
  switch (access) {
    case "superuser":
      if (!authorization.mayAdminister(role, undefined)) {
        throw unauthorized("This operation requires super-user access");
      }
      return;
    case "tenant-admin":
      if (!authorization.mayAdminister(role, request.param("tenant"))) {
        throw unauthorized("Don't have permission to administrate resources on this tenant");
      }
      return;
    case "list": {
      const namespace = namespaceOf(request);
      if (!authorization.mayList(role, namespace)) {
        const reason = `the role needs a grant on the namespace ${namespace.toString()} to list its topics`;
        throw new ServerFailure(ServerError.AuthorizationError, reason, 403);
      }
      return;
    }
    case "lookup":
    case "produce":
    case "consume": {
      const topic = topicOf(request);
      const operation = access.toUpperCase();
      if (!authorization.mayUse(role, topic, access)) {
        throw unauthorized(
          `Unauthorized to validateTopicOperation for operation [${operation}] on topic [${topic.toString()}]`,
        );
      }
      return;
    }
  }
}

/** Pulsar responds with 401 even when the caller is authenticated. */
function unauthorized(reason: string): ServerFailure {
  return new ServerFailure(ServerError.AuthorizationError, reason, 401);
}
