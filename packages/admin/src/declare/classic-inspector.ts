import { type CallOptions, InvalidConfigurationError } from "@pulsewire/client";
import { sleep } from "@pulsewire/client/internal";
import { invalidOption, isNonPersistent, systemClock } from "@pulsewire/protocol/internal";
import type { PulsarAdmin } from "../admin.ts";
import { partitionsOf } from "../paths.ts";
import { clearReadCache } from "../read-cache.ts";
import { mapLimited, unlessMissing } from "../requests.ts";
import { type Inspector, type Step, subscriptionCreated, topicCreated } from "./changes.ts";
import { enableCompaction, lacksCompaction } from "./compaction.ts";
import { type DeclaredTopic, SUBJECT } from "./declarations.ts";

/** Time for another instance to finish creating a subscription on all partitions. */
const SETTLE_MS = 1000;

/** Inspects a persistent or non-persistent topic. Needs no more than a consumer's permissions to do so. */
export class ClassicInspector implements Inspector {
  readonly #admin: PulsarAdmin;
  readonly #declared: DeclaredTopic;
  readonly #call: CallOptions;
  /** Every message of a topic that was missing is newer than the call. */
  #wasMissing = false;
  /** The broker copies all subscriptions to new partitions last, so a failed request must be repeated. */
  #growingFrom: number | undefined;
  #hasSettled = false;
  /** A broker may report a new policy late. */
  #hasEnabledCompaction = false;

  constructor(admin: PulsarAdmin, declared: DeclaredTopic, call: CallOptions) {
    this.#admin = admin;
    this.#declared = declared;
    this.#call = call;
  }

  async nextSteps(): Promise<Step[]> {
    const { topic, kind, partitions: wanted } = this.#declared;
    const metadata = this.#admin.topics.getPartitionedTopicMetadata(topic, this.#call);
    const count = (await (kind === "partition" ? metadata : unlessMissing(metadata)))?.partitions;
    if (count === undefined) return [this.#create()];
    if (wanted !== undefined && (wanted === 0) !== (count === 0)) {
      const expected = count === 0 ? "0 or omitted" : "above 0 or omitted";
      const reason = `${topic} exists as a ${count === 0 ? "non-" : ""}partitioned topic`;
      throw new InvalidConfigurationError(SUBJECT, [
        invalidOption("partitions", wanted, `${expected}, because ${reason}`),
      ]);
    }
    if (wanted !== undefined && (count < wanted || (count === wanted && this.#growingFrom !== undefined))) {
      return [this.#grow(this.#growingFrom ?? count, wanted)];
    }
    // The partitions of a non-persistent topic only exist while they are in use.
    if (isNonPersistent(topic)) return [];
    const steps = await this.#inspectPartitions(count);
    return steps.length > 0 ? steps : await this.#inspectCompaction();
  }

  async #inspectCompaction(): Promise<Step[]> {
    const { topic, needsCompaction } = this.#declared;
    if (!needsCompaction || this.#hasEnabledCompaction) return [];
    if (!(await lacksCompaction(this.#admin, topic, this.#call))) return [];
    const apply = async (): Promise<void> => {
      await enableCompaction(this.#admin, topic, this.#call);
      this.#hasEnabledCompaction = true;
    };
    return [{ change: { kind: "compactionEnabled", topic, description: `turned on compaction for ${topic}` }, apply }];
  }

  #create(): Step {
    this.#wasMissing = true;
    const { topics } = this.#admin;
    const { topic, partitions = 0 } = this.#declared;
    return {
      change: topicCreated(topic, partitions, "partition"),
      apply: () =>
        partitions === 0
          ? topics.createNonPartitionedTopic(topic, this.#call)
          : topics.createPartitionedTopic(topic, partitions, this.#call),
    };
  }

  #grow(from: number, to: number): Step {
    const { topic } = this.#declared;
    return {
      change: { kind: "partitionsAdded", topic, from, to },
      apply: async () => {
        this.#growingFrom = from;
        await this.#admin.topics.updatePartitionedTopic(topic, to, this.#call);
        this.#growingFrom = undefined;
      },
    };
  }

  #restore(indexes: readonly number[]): Step {
    const { topic } = this.#declared;
    const description = `created the missing partitions ${indexes.join(", ")} of ${topic}`;
    return {
      change: { kind: "partitionsRestored", topic, indexes, description },
      apply: () => this.#admin.topics.createMissedPartitions(topic, this.#call),
    };
  }

  /** Asks each partition, because a partitioned topic lists a subscription that any of them has. */
  async #inspectPartitions(count: number): Promise<Step[]> {
    const { topic, subscriptions } = this.#declared;
    if (count === 0 && subscriptions.size === 0) return [];
    const names = partitionsOf(topic, count);
    const found = await mapLimited(names, (name) => unlessMissing(this.#subscriptionsOf(name)));
    const missing = [...found.keys()].filter((index) => found[index] === undefined);
    if (missing.length > 0) return [count === 0 ? this.#create() : this.#restore(missing)];
    const steps: Step[] = [];
    for (const [name, { position }] of subscriptions) {
      const lacking = names.filter((_, index) => !found[index]?.includes(name));
      if (lacking.length === 0) continue;
      const isNew = lacking.length === names.length;
      const skipsOld = position === "latest" && !this.#wasMissing;
      if (skipsOld && !isNew && !this.#hasSettled) {
        this.#hasSettled = true;
        await sleep(SETTLE_MS, systemClock, this.#call.signal);
        clearReadCache(this.#call);
        return await this.nextSteps();
      }
      // A subscription that other partitions already have must get all the messages of this one.
      const start = skipsOld && isNew ? "latest" : "earliest";
      steps.push({
        change: subscriptionCreated(topic, name),
        // The broker leaves alone the partitions that have the subscription.
        apply: () => this.#admin.topics.createSubscription(topic, name, start, this.#call),
      });
    }
    return steps;
  }

  async #subscriptionsOf(partition: string): Promise<readonly string[]> {
    const { topics } = this.#admin;
    if (this.#declared.subscriptions.size > 0) return await topics.getSubscriptions(partition, this.#call);
    // A producer's role may not list subscriptions.
    await topics.getPartitionedTopicMetadata(partition, this.#call);
    return [];
  }
}
