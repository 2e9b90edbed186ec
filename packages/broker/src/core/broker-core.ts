import type { Authentication } from "../auth/authentication.ts";
import type { Authorization } from "../auth/authorization.ts";
import type { Catalog } from "../catalog/catalog.ts";
import type { Ownership } from "../catalog/ownership.ts";
import type { TopicRegistry } from "../catalog/topic-registry.ts";
import type { FaultInjector } from "../faults/fault-injector.ts";
import type { SchemaRegistry } from "../schema/schema-registry.ts";
import type { TopicResets } from "../schema/topic-resets.ts";
import type { TransactionCoordinator } from "../transaction/transaction-coordinator.ts";
import type { BrokerContext } from "./broker-context.ts";

/**
 * The services shared by all endpoints of a broker or embedded cluster. Services that depend on each other receive this
 * object and must not use it until it is fully constructed.
 */
export interface BrokerCore extends BrokerContext {
  readonly catalog: Catalog;
  readonly topics: TopicRegistry;
  readonly ownership: Ownership;
  readonly schemas: SchemaRegistry;
  /** Set only in `pulsewire broker`. */
  readonly resets?: TopicResets | undefined;
  readonly transactions: TransactionCoordinator;
  readonly authentication: Authentication;
  readonly authorization: Authorization;
  readonly faults: FaultInjector;
}
