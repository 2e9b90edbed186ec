import { type SchemaInfo, ServerError, schemaVersionToBytes, type TopicName } from "@pulsewire/protocol";
import { RESET_HINT } from "@pulsewire/protocol/internal";
import type { Policies } from "../catalog/policies.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import type { SchemaCompatibilityStrategy } from "../schema/compatibility-strategy.ts";
import { ServerFailure } from "../server-failure.ts";
import type { Subscription } from "../subscription/subscription.ts";
import type { ProducerRequest, SubscribeRequest } from "./topic.ts";

const EXCEPTION = "org.apache.pulsar.broker.service.schema.exceptions.IncompatibleSchemaException";

/** Applies a topic's schema policies. */
export class TopicSchema {
  readonly #core: BrokerCore;
  readonly #topic: string;

  constructor(core: BrokerCore, name: TopicName) {
    this.#core = core;
    this.#topic = name.partitionedTopic.toString();
  }

  /**
   * Returns the version of a producer's schema, registering it if the policies allow. Returns an empty buffer if the
   * producer has no schema.
   *
   * @throws ServerFailure IncompatibleSchema
   */
  versionForProducer(request: ProducerRequest, policies: Policies): Buffer {
    return this.#observe(request, policies, () => this.#versionOf(request.schema, policies, request.connection.role));
  }

  #versionOf(schema: SchemaInfo | undefined, policies: Policies, role: string | undefined): Buffer {
    if (schema === undefined) {
      this.#checkProducerWithout(policies);
      return Buffer.alloc(0);
    }
    try {
      return Buffer.from(schemaVersionToBytes(BigInt(this.#add(schema, policies, role))));
    } catch (error) {
      if (!(error instanceof ServerFailure) || error.serverError !== ServerError.IncompatibleSchema) throw error;
      // Match Apache Pulsar's message, which repeats the exception as its own cause.
      const text = error.message.startsWith(EXCEPTION) ? error.message : `${EXCEPTION}: ${error.message}`;
      throw new ServerFailure(error.serverError, `${text} caused by ${text}`, error.httpStatus);
    }
  }

  /**
   * Validates a consumer's schema. An idle topic without a schema adopts it.
   *
   * @param isIdle whether the topic has no producers, consumers or entries
   * @throws ServerFailure IncompatibleSchema
   */
  checkConsumer(request: SubscribeRequest, policies: Policies, isIdle: boolean): void {
    const { schema, connection } = request;
    this.#observe(request, policies, () => {
      if (schema === undefined || schema.type === "AUTO_CONSUME") return;
      if (isIdle && this.#latest() === undefined) this.#add(schema, policies, connection.role);
      else this.#core.schemas.checkConsumer(this.#topic, schema, this.#strategy(policies));
    });
  }

  /** AUTO_CONSUME consumers read any schema, so a topic that has no others can still adopt one. */
  hasOnlyAutoConsumers(subscriptions: ReadonlyMap<string, Subscription>): boolean {
    for (const { consumers } of subscriptions.values()) {
      if (consumers.some((consumer) => !consumer.isAutoConsume)) return false;
    }
    return true;
  }

  /** Passes the result of a check to the resets, unless only administrators may register schemas. */
  #observe<T>(request: ProducerRequest | SubscribeRequest, policies: Policies, check: () => T): T {
    const resets = policies.isAllowAutoUpdateSchema === false ? undefined : this.#core.resets;
    try {
      const result = check();
      resets?.onAccepted(this.#topic, request);
      return result;
    } catch (error) {
      const isRefusal = error instanceof ServerFailure && error.serverError === ServerError.IncompatibleSchema;
      if (isRefusal && resets?.onRefused(this.#topic, request) === true) error.message += RESET_HINT;
      throw error;
    }
  }

  #add(schema: SchemaInfo, policies: Policies, role: string | undefined): number {
    const allowAutoUpdate = policies.isAllowAutoUpdateSchema ?? true;
    return this.#core.schemas.getOrAdd(this.#topic, schema, this.#strategy(policies), allowAutoUpdate, role);
  }

  #checkProducerWithout(policies: Policies): void {
    const isEnforced = policies.schemaValidationEnforced ?? this.#core.config.schemaValidationEnforced;
    if (!isEnforced || this.#latest() === undefined) return;
    throw new ServerFailure(
      ServerError.IncompatibleSchema,
      "Producers cannot connect or send message without a schema to topics with a schema when SchemaValidationEnforced is enabled",
    );
  }

  #latest(): object | undefined {
    const latest = this.#core.schemas.latest(this.#topic);
    return latest === undefined || latest.isDeleted ? undefined : latest;
  }

  #strategy({ schemaCompatibilityStrategy }: Policies): SchemaCompatibilityStrategy {
    return schemaCompatibilityStrategy === undefined || schemaCompatibilityStrategy === "UNDEFINED"
      ? this.#core.config.schemaCompatibilityStrategy
      : schemaCompatibilityStrategy;
  }
}
