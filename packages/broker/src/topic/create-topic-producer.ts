import { ServerError } from "@pulsewire/protocol";
import type { Policies } from "../catalog/policies.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { ServerFailure } from "../server-failure.ts";
import type { BacklogQuotas } from "./backlog-quota.ts";
import { generateProducerName } from "./producer-names.ts";
import type { ProducerRequest, Topic } from "./topic.ts";
import { type ProducerHost, TopicProducer } from "./topic-producer.ts";
import type { TopicProducers } from "./topic-producers.ts";
import type { TopicSchema } from "./topic-schema.ts";

/** The topic state needed to validate a new producer. */
export interface ProducerContext extends ProducerHost {
  readonly core: BrokerCore;
  readonly topic: Topic;
  readonly policies: Policies;
  readonly schema: TopicSchema;
  readonly attachedProducers: TopicProducers;
  /** Undefined for non-persistent topics. */
  readonly quotas: BacklogQuotas | undefined;
  /** @throws ServerFailure if the topic does not accept producers */
  checkAcceptsProducers(): void;
}

/**
 * Runs the producer checks in the same order as Apache Pulsar, then resolves the producer's name and schema version.
 *
 * @throws ServerFailure
 */
export function createTopicProducer(context: ProducerContext, request: ProducerRequest): TopicProducer {
  const { core, topic, policies, attachedProducers } = context;
  const { connection, producerName } = request;
  context.checkAcceptsProducers();
  if (producerName === undefined || !attachedProducers.has(producerName)) attachedProducers.checkLimit();
  context.quotas?.checkNewProducer(core.clock.now());
  if (policies.encryptionRequired === true && !request.isEncrypted) {
    throw new ServerFailure(ServerError.MetadataError, `Encryption is required in ${topic.name.toString()}`);
  }
  const schemaVersion = context.schema.versionForProducer(request.schema, policies, connection.role);
  createInitialSubscription(context, request.initialSubscriptionName);
  return new TopicProducer(context, request, nameOf(core, request), schemaVersion);
}

function nameOf(core: BrokerCore, { producerName }: ProducerRequest): string {
  return producerName === undefined || producerName === "" ? generateProducerName(core) : producerName;
}

function createInitialSubscription({ core, topic, policies }: ProducerContext, name: string | undefined): void {
  if (name === undefined || name === "" || !topic.isPersistent || topic.subscriptions.has(name)) return;
  const mayCreate =
    policies.autoSubscriptionCreation?.allowAutoSubscriptionCreation ?? core.config.allowAutoSubscriptionCreation;
  if (!mayCreate) {
    throw new ServerFailure(
      ServerError.NotAllowedError,
      "Failed to create the initial subscription: Could not create the initial subscription due to the auto subscription creation is not allowed.",
    );
  }
  topic.createSubscription(name, "earliest");
}
