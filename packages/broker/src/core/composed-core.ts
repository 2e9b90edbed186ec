import type { Logger } from "@pulsewire/protocol/internal";
import { Authentication } from "../auth/authentication.ts";
import { Authorization } from "../auth/authorization.ts";
import { Catalog } from "../catalog/catalog.ts";
import { type BrokerAddress, Ownership } from "../catalog/ownership.ts";
import { TopicRegistry } from "../catalog/topic-registry.ts";
import type { FaultInjector } from "../faults/fault-injector.ts";
import type { BrokerConfig } from "../options/broker-config.ts";
import type { ResolvedBrokerOptions } from "../options/resolve-options.ts";
import { SchemaRegistry } from "../schema/schema-registry.ts";
import { TopicResets } from "../schema/topic-resets.ts";
import type { Storage } from "../storage/storage.ts";
import { NonPersistentTopic } from "../topic/non-persistent-topic.ts";
import { PersistentTopic } from "../topic/persistent-topic.ts";
import { TransactionCoordinator } from "../transaction/transaction-coordinator.ts";
import type { Clock } from "../util/clock.ts";
import type { BrokerCore } from "./broker-core.ts";
import { createTransactionParticipants } from "./transaction-participants.ts";

/** Services are created in constructor dependency order. They resolve other dependencies lazily through the core. */
export class ComposedCore implements BrokerCore {
  readonly config: BrokerConfig;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly storage: Storage;
  readonly faults: FaultInjector;
  readonly catalog: Catalog;
  readonly topics: TopicRegistry;
  readonly ownership: Ownership;
  readonly schemas: SchemaRegistry;
  readonly resets: TopicResets | undefined;
  readonly transactions: TransactionCoordinator;
  readonly authentication: Authentication;
  readonly authorization: Authorization;

  /**
   * Wires up the broker's services without starting listeners or background work.
   *
   * @param brokers may be filled in later, but before the first client connects
   */
  constructor(
    options: ResolvedBrokerOptions,
    storage: Storage,
    faults: FaultInjector,
    brokers: readonly BrokerAddress[],
  ) {
    this.config = options.config;
    this.clock = options.clock;
    this.logger = options.logger;
    this.storage = storage;
    this.faults = faults;
    this.ownership = new Ownership(brokers);
    this.catalog = new Catalog(this);
    this.schemas = new SchemaRegistry(this);
    this.resets = options.onSchemaRefused && new TopicResets(this, options.onSchemaRefused);
    this.topics = new TopicRegistry(this, (name) =>
      name.isPersistent ? new PersistentTopic(this, name) : new NonPersistentTopic(this, name),
    );
    this.transactions = new TransactionCoordinator(this, createTransactionParticipants(this));
    this.authentication = new Authentication(options.authentication, this.clock);
    this.authorization = new Authorization(options.authorization, this.catalog);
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
