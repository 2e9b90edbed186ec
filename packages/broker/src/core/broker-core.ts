import type { Authentication } from "../auth/authentication.ts";
import type { Authorization } from "../auth/authorization.ts";
import type { Catalog, TopicRegistry } from "../catalog/catalog.ts";
import type { Ownership } from "../catalog/ownership.ts";
import type { FaultInjector } from "../faults/fault-injector.ts";
import type { BrokerConfig } from "../options/broker-config.ts";
import type { SchemaRegistry } from "../schema/schema-registry.ts";
import type { Storage } from "../storage/storage.ts";
import type { TransactionCoordinator } from "../transaction/transaction-coordinator.ts";
import type { Clock } from "../util/clock.ts";
import type { Logger } from "../util/logger.ts";

/**
 * The services shared by all endpoints of a broker or embedded cluster. Services that depend on each other receive this
 * object and must not use it until `createBrokerCore` has returned.
 */
export interface BrokerCore {
  readonly config: BrokerConfig;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly storage: Storage;
  readonly catalog: Catalog;
  readonly topics: TopicRegistry;
  readonly ownership: Ownership;
  readonly schemas: SchemaRegistry;
  readonly transactions: TransactionCoordinator;
  readonly authentication: Authentication;
  readonly authorization: Authorization;
  readonly faults: FaultInjector;
}
