import type { CallOptions } from "@pulsewire/client";
import { isRecord } from "@pulsewire/protocol/internal";
import { checkNumbers } from "./numbers.ts";
import type { DeleteOptions } from "./options.ts";
import { checkInteger, checkTime, invalidArgument } from "./paths.ts";
import type { Long } from "./policies.ts";
import { createTopic, deleteTopic } from "./scalable/lifecycle.ts";
import { migrateTopic } from "./scalable/migration.ts";
import { checkNewName } from "./scalable/names.ts";
import { clearBacklog, createSubscription, deleteSubscription, seekSubscription } from "./scalable/subscriptions.ts";
import { listTopics, TopicCall } from "./scalable/topic-call.ts";
import type {
  AutoScalePolicy,
  ScalableSubscriptionType,
  ScalableTopicMetadata,
  ScalableTopicStats,
} from "./scalable-metadata.ts";
import type { WebService } from "./web-service.ts";

/** Options for creating a scalable topic. */
export interface CreateScalableTopicOptions extends CallOptions {
  /** Stored with the topic. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
}

/** Options for migrating a topic. */
export interface MigrateOptions extends CallOptions {
  /**
   * Migrates even while clients use the `persistent://` name, which can no longer publish afterwards, and even if a
   * subscription must be left behind. Default false.
   */
  readonly force?: boolean | undefined;
}

/**
 * Operations on scalable topics, available as `admin.scalableTopics`. Names may omit `topic://`, or be short. Every
 * method rejects with NotSupportedError on a broker older than Pulsar 5.
 *
 * Pulsar 5.0.1 reports success for several requests that did nothing or did harm, so these methods add checks. A check
 * cannot stop a client that connects while the call runs.
 */
export class ScalableTopics {
  readonly #service: WebService;

  /** @internal */
  constructor(service: WebService) {
    this.#service = service;
  }

  /** Returns the full names of a namespace's scalable topics. Pulsar 5.0.1 sometimes includes deleted ones. */
  async listScalableTopics(namespace: string, options?: CallOptions): Promise<string[]> {
    return await listTopics(this.#service, namespace, options);
  }

  /** Creates a scalable topic whose segments share the keys equally. Rejects with `CONFLICT` if a classic topic has the name. */
  async createScalableTopic(
    topic: string,
    numInitialSegments: number,
    options?: CreateScalableTopicOptions,
  ): Promise<void> {
    const query = { numInitialSegments: checkInteger("numInitialSegments", numInitialSegments, 32) };
    checkNewName(topic);
    await createTopic(this.#call(topic, options, ["properties"]), { query, body: options?.properties });
  }

  /**
   * Turns a `persistent://` topic into a scalable topic with the same name and subscriptions, without copying. This
   * cannot be undone. After a failure, call it again at once to complete the migration.
   *
   * Without `force`, it rejects before any change if clients use the old name. It also does so if a subscription cannot
   * be migrated, because of its name or the caller's role. Since Pulsar 5.0.2, only a tenant admin may migrate.
   */
  async migrateToScalable(topic: string, options?: MigrateOptions): Promise<void> {
    checkNewName(topic);
    await migrateTopic(this.#call(topic, options, ["force"]), options?.force);
  }

  /**
   * Deletes a topic with all its segments. It must have no producers or consumers, unless `force` disconnects them.
   * Otherwise the call rejects with `PRECONDITION_FAILED`. Also deletes the partitions of a migrated topic.
   */
  async deleteScalableTopic(topic: string, options?: DeleteOptions): Promise<void> {
    await deleteTopic(this.#call(topic, options, ["force"]), options?.force);
  }

  /** Returns a topic's layout. */
  async getMetadata(topic: string, options?: CallOptions): Promise<ScalableTopicMetadata> {
    return await this.#call(topic, options).get("");
  }

  /** Returns a topic's statistics. */
  async getStats(topic: string, options?: CallOptions): Promise<ScalableTopicStats> {
    return await this.#call(topic, options).get("/stats");
  }

  /** Seals an active segment, and gives each half of its keys to a new one. Any other segment gives `SERVER_ERROR`. */
  async splitSegment(topic: string, segmentId: Long, options?: CallOptions): Promise<void> {
    await this.#call(topic, options).send("POST", `/split/${checkInteger("segmentId", segmentId)}`);
  }

  /**
   * Seals two active segments with adjacent hash ranges, and gives their keys to a new one. Any other pair gives
   * `SERVER_ERROR`.
   */
  async mergeSegments(topic: string, segmentId1: Long, segmentId2: Long, options?: CallOptions): Promise<void> {
    const ids = `${checkInteger("segmentId1", segmentId1)}/${checkInteger("segmentId2", segmentId2)}`;
    await this.#call(topic, options).send("POST", `/merge/${ids}`);
  }

  /** Returns the topic's own scaling policy, or undefined if it has none. */
  async getAutoScalePolicy(topic: string, options?: CallOptions): Promise<AutoScalePolicy | undefined> {
    return await this.#call(topic, options).policy("/autoScalePolicy");
  }

  /**
   * Replaces the topic's scaling policy. `{ enabled: false }` leaves splits and merges to you. If the broker does not
   * know a field, restores the previous policy and rejects with `BAD_REQUEST`.
   */
  async setAutoScalePolicy(topic: string, policy: AutoScalePolicy, options?: CallOptions): Promise<void> {
    // The broker would remove the policy.
    if (!isRecord(policy)) throw invalidArgument("policy", policy, "an object");
    checkNumbers("policy", policy, false);
    const call = this.#call(topic, options);
    const read = () => call.ifPermitted(call.policy<AutoScalePolicy>("/autoScalePolicy"));
    const before = await read();
    await call.send("POST", "/autoScalePolicy", { body: policy });
    // The broker drops the fields that it does not know.
    const stored = await read();
    const ignored = Object.keys(policy).filter(
      (field) => (policy[field] ?? null) !== null && stored?.[field] === undefined,
    );
    if (stored === undefined || ignored.length === 0) return;
    await call.send(before === undefined ? "DELETE" : "POST", "/autoScalePolicy", { body: before });
    const reason = `the broker does not know the fields ${ignored.join(", ")}; the previous policy is restored`;
    throw call.error("setting the policy of", 400, reason);
  }

  /** Removes the topic's scaling policy, so that the namespace's or broker's applies. */
  async removeAutoScalePolicy(topic: string, options?: CallOptions): Promise<void> {
    await this.#call(topic, options).send("DELETE", "/autoScalePolicy");
  }

  /**
   * Creates a subscription at the start of the topic. One that exists keeps its position, and gets the newer segments
   * that it lacks. Only a superuser can add sealed segments; for other roles the call logs a warning. A consumer whose
   * `subscriptionInitialPosition` is `Earliest` also adds them, so the command line connects one when it has to.
   *
   * With ZooKeeper, the broker does not store a subscription that has or just had a consumer. The call warns about
   * that, but cannot detect it for `STREAM` while the consumer is connected.
   */
  async createSubscription(
    topic: string,
    subscription: string,
    type: ScalableSubscriptionType,
    options?: CallOptions,
  ): Promise<void> {
    if (type !== "STREAM" && type !== "QUEUE") throw invalidArgument("type", type, '"STREAM" or "QUEUE"');
    await createSubscription(this.#call(topic, options), subscription, type);
  }

  /**
   * Deletes a subscription and its backlog, if it exists. Rejects with `PRECONDITION_FAILED` if it has consumers. The
   * broker cannot disconnect them.
   */
  async deleteSubscription(topic: string, subscription: string, options?: CallOptions): Promise<void> {
    await deleteSubscription(this.#call(topic, options), subscription);
  }

  /**
   * Moves a subscription to the first message published at or after a time (a Date, or milliseconds since the epoch).
   * Rejects with `PRECONDITION_FAILED` if a segment was sealed after that time and it has consumers that would skip it.
   * Pulsewire's `Shared` consumers can stay connected.
   *
   * Rejects with `NOT_FOUND` if the subscription does not exist. Only a superuser can seek into sealed segments that
   * the subscription lacks; other roles get `AUTHORIZATION`.
   *
   * If the last stream consumer crashed, the broker still remembers which segments it had finished. Before a seek into
   * those, wait a minute, then subscribe and close once.
   */
  async seekSubscription(
    topic: string,
    subscription: string,
    time: Date | number,
    options?: CallOptions,
  ): Promise<void> {
    await seekSubscription(this.#call(topic, options), subscription, checkTime(time));
  }

  /** Clears the subscription's backlog in every segment. Rejects with `NOT_FOUND` if it does not exist. */
  async clearBacklog(topic: string, subscription: string, options?: CallOptions): Promise<void> {
    await clearBacklog(this.#call(topic, options), subscription);
  }

  #call(topic: string, options: CallOptions | undefined, takes?: readonly string[]): TopicCall {
    return new TopicCall(this.#service, topic, options, takes);
  }
}
