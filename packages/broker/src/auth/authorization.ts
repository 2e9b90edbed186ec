import type { TopicName } from "@pulsewire/protocol";

export type TopicAction = "produce" | "consume" | "lookup";

/** Says what a role may do. With authorisation off everybody may do everything. */
export interface Authorization {
  mayUse(role: string | undefined, topic: TopicName, action: TopicAction, subscription?: string): boolean;
  /** Admin REST: superusers, and the admin roles of a tenant for what is below it. */
  mayAdminister(role: string | undefined, tenant: string | undefined): boolean;
  /** Whether the pair is valid: a proxy role must name a client that is not a proxy, and no other role may name one. */
  mayActFor(role: string | undefined, originalPrincipal: string | undefined): boolean;
  /** Whether the role may present itself as a proxy. */
  mayProxy(role: string | undefined): boolean;
}
