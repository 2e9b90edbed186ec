import { type NamespaceName, ServerError, TopicName } from "@pulsewire/protocol";
import type { TopicAction } from "../auth/authorization.ts";
import { ServerFailure } from "../server-failure.ts";
import type { Session } from "./session.ts";

/** @throws ServerFailure AuthorizationError */
export function checkMayUse(session: Session, topic: TopicName, action: TopicAction, subscription?: string): void {
  for (const role of session.roles) {
    if (session.core.authorization.mayUse(role, topic, action, subscription)) continue;
    const who = role === undefined ? "an anonymous client" : `role ${role}`;
    throw new ServerFailure(ServerError.AuthorizationError, `${who} may not ${action} ${topic.toString()}`, 401);
  }
}

/** Whoever may use the topics of a namespace may list them. @throws ServerFailure AuthorizationError */
export function checkMayList(session: Session, namespace: NamespaceName): void {
  const { core, roles } = session;
  // The namespace's grants hold for a topic that has none of its own.
  const anyTopic = TopicName.of("persistent", namespace, "__any");
  if (roles.every((role) => core.authorization.mayUse(role, anyTopic, "lookup"))) return;
  throw new ServerFailure(ServerError.AuthorizationError, `not allowed to list ${namespace.toString()}`, 401);
}

export function isSuperUser({ core, roles }: Session): boolean {
  return roles.every((role) => core.authorization.mayAdminister(role, undefined));
}

/** What only brokers and administrators do. @throws ServerFailure AuthorizationError */
export function checkSuperUser(session: Session): void {
  if (isSuperUser(session)) return;
  throw new ServerFailure(ServerError.AuthorizationError, "only superusers may do this", 401);
}

/** A lookup must have made this broker the owner before. @throws ServerFailure ServiceNotReady */
export function checkOwned({ core, options }: Session, topic: TopicName): void {
  if (core.ownership.ownerOf(topic)?.brokerId === options.brokerId) return;
  throw new ServerFailure(
    ServerError.ServiceNotReady,
    `Namespace bundle for topic (${topic.toString()}) not served by this instance. Please redo the lookup.`,
  );
}

/** @throws ServerFailure TopicNotFound */
export function checkNamespaceExists({ core }: Session, namespace: NamespaceName): void {
  if (core.catalog.hasNamespace(namespace)) return;
  throw new ServerFailure(ServerError.TopicNotFound, "Namespace not found", 404);
}
