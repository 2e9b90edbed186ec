import { type NamespaceName, ServerError, type TopicName } from "@pulsewire/protocol";
import type { TopicAction } from "../auth/authorization.ts";
import { ServerFailure } from "../server-failure.ts";
import type { Session } from "./session.ts";

/** Applies separately to producers and consumers. */
const MAX_PER_CONNECTION = 20_000;

/** @throws ServerFailure AuthorizationError */
export function checkMayUse(session: Session, topic: TopicName, action: TopicAction): void {
  for (const role of session.roles) {
    if (session.core.authorization.mayUse(role, topic, action)) continue;
    const who = role === undefined ? "an anonymous client" : `role ${role}`;
    throw new ServerFailure(
      ServerError.AuthorizationError,
      `${who} may not ${action === "lookup" ? "look up" : action} ${topic.toString()}`,
      401,
    );
  }
}

/** @throws ServerFailure AuthorizationError */
export function checkMaySubscribe(session: Session, topic: TopicName, subscription: string): void {
  for (const role of session.roles) {
    const problem = session.core.authorization.prefixProblem(role, topic, subscription);
    if (problem !== undefined) throw new ServerFailure(ServerError.AuthorizationError, problem, 401);
    if (!session.core.authorization.mayUseSubscription(role, topic, subscription)) {
      throw new ServerFailure(ServerError.AuthorizationError, "Client is not authorized to subscribe", 401);
    }
  }
  checkMayUse(session, topic, "consume");
}

/** @throws ServerFailure AuthorizationError */
export function checkMayList(session: Session, namespace: NamespaceName): void {
  const { core, roles } = session;
  if (roles.every((role) => core.authorization.mayList(role, namespace))) return;
  throw new ServerFailure(ServerError.AuthorizationError, `not allowed to list ${namespace.toString()}`, 401);
}

export function isSuperUser({ core, roles }: Session): boolean {
  return roles.every((role) => core.authorization.mayAdminister(role, undefined));
}

/** @throws ServerFailure AuthorizationError */
export function checkSuperUser(session: Session): void {
  if (isSuperUser(session)) return;
  throw new ServerFailure(ServerError.AuthorizationError, "this operation requires a superuser role", 401);
}

/** @throws ServerFailure ServiceNotReady unless a lookup has assigned the topic to this broker */
export function checkOwned({ core, options }: Session, topic: TopicName): void {
  if (core.ownership.ownerOf(topic)?.brokerId === options.brokerId) return;
  throw new ServerFailure(
    ServerError.ServiceNotReady,
    `Namespace bundle for topic (${topic.toString()}) not served by this instance. Please redo the lookup.`,
  );
}

/** @throws ServerFailure NotAllowedError */
export function checkConnectionLimit(session: Session, kind: "producers" | "consumers"): void {
  if (session[kind].size < MAX_PER_CONNECTION) return;
  throw new ServerFailure(ServerError.NotAllowedError, `This connection has too many ${kind}`);
}
