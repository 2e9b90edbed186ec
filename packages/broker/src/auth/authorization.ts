import type { TopicName } from "@pulsewire/protocol";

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
