import type { Authentication } from "../auth/authentication.ts";
import type { Authorization } from "../auth/authorization.ts";
import { createAuthentication } from "../auth/create-authentication.ts";
import { createAuthorization } from "../auth/create-authorization.ts";
import { createOwnership } from "../catalog/bundle-ownership.ts";
import type { Catalog, TopicRegistry } from "../catalog/catalog.ts";
import { createTopicRegistry } from "../catalog/loaded-topic-registry.ts";
import { createCatalog } from "../catalog/metadata-catalog.ts";
import type { BrokerAddress, Ownership } from "../catalog/ownership.ts";
import type { FaultControl } from "../faults/create-fault-injector.ts";
import type { BrokerConfig } from "../options/broker-config.ts";
import type { ResolvedBrokerOptions } from "../options/resolve-options.ts";
import { createSchemaRegistry } from "../schema/create-schema-registry.ts";
import type { SchemaRegistry } from "../schema/schema-registry.ts";
import type { Storage } from "../storage/storage.ts";
import { createPersistentTopic } from "../topic/create-persistent-topic.ts";
import { createNonPersistentTopic } from "../topic/non-persistent-topic.ts";
import { createTransactionCoordinator } from "../transaction/create-transaction-coordinator.ts";
import type { TransactionCoordinator } from "../transaction/transaction-coordinator.ts";
import type { Clock } from "../util/clock.ts";
import type { Logger } from "../util/logger.ts";
import type { BrokerCore } from "./broker-core.ts";
import { createTransactionParticipants } from "./transaction-participants.ts";

export interface CoreParts {
  readonly options: ResolvedBrokerOptions;
  readonly storage: Storage;
  readonly faults: FaultControl;
  /** May be filled in later, but before the first client connects. */
  readonly brokers: readonly BrokerAddress[];
}

/** A core that also allows injecting faults. */
export interface ComposedCore extends BrokerCore {
  readonly faults: FaultControl;
}

/** Wires up the broker's services without starting listeners or background work. */
export function createBrokerCore(parts: CoreParts): ComposedCore {
  return new Composition(parts);
}

/** Services are created in constructor dependency order. They resolve other dependencies lazily through the core. */
class Composition implements ComposedCore {
  readonly config: BrokerConfig;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly storage: Storage;
  readonly faults: FaultControl;
  readonly catalog: Catalog;
  readonly topics: TopicRegistry;
  readonly ownership: Ownership;
  readonly schemas: SchemaRegistry;
  readonly transactions: TransactionCoordinator;
  readonly authentication: Authentication;
  readonly authorization: Authorization;

  constructor({ options, storage, faults, brokers }: CoreParts) {
    this.config = options.config;
    this.clock = options.clock;
    this.logger = options.logger;
    this.storage = storage;
    this.faults = faults;
    this.ownership = createOwnership(brokers);
    this.catalog = createCatalog(this);
    this.schemas = createSchemaRegistry(this);
    this.topics = createTopicRegistry(this, {
      persistent: createPersistentTopic,
      nonPersistent: createNonPersistentTopic,
    });
    this.transactions = createTransactionCoordinator(this, createTransactionParticipants(this));
    this.authentication = createAuthentication(options.authentication, this.clock);
    this.authorization = createAuthorization(options.authorization, this.catalog);
    // Try to free retained data before rejecting a producer.
    storage.onPressure = nonReentrant(() => this.topics.runMaintenance());
  }
}

/** Prevents re-entry: freeing space can write data, which can trigger the callback again. */
function nonReentrant(action: () => void): () => void {
  let isRunning = false;
  return () => {
    if (isRunning) return;
    isRunning = true;
    try {
      action();
    } finally {
      isRunning = false;
    }
  };
}
