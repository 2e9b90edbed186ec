import type { MessageId } from "@pulsewire/protocol";
import {
  expectedStreamSubscription,
  invalidOption,
  isScalable,
  rejected,
  topicNameOf,
  warnOnce,
} from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import type { Acknowledgeable, AcknowledgeOptions, NegativeAcknowledgeOptions } from "../consumer/consumer.ts";
import type { ConsumerContext } from "../consumer/consumer-context.ts";
import type { RemoveTopicOptions } from "../consumer/multi-topics/multi-topics-consumer.ts";
import { TopicsConsumer } from "../consumer/multi-topics/topics-consumer.ts";
import type { ResolvedConsumerOptions } from "../consumer/options/resolve-consumer-options.ts";
import { publicCall, settleAll } from "../consumer/promises.ts";
import { toList } from "../consumer/to-list.ts";
import { InvalidConfigurationError, NotSupportedError } from "../errors.ts";
import type { Message } from "../message.ts";
import { asStored } from "../message-identity.ts";
import { type CallOptions, optionsOrRefusal, Refusal } from "../options/call-options.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import { LayoutWatch } from "../topics/layout-watch.ts";
import { findPartitions, parseTopic } from "../topics/topic-partitions.ts";
import { idOf, SegmentConsumer } from "./segment-consumer.ts";
import { SegmentSet, type SegmentStart } from "./segment-set.ts";

type Totals = { -readonly [K in keyof ConsumerStatistics as K extends `total${string}` ? K : never]?: number };

/**
 * A multi-topic consumer with at least one scalable topic, whose segments take the place of partitions.
 *
 * After a split or merge, delivery to a stream consumer can pause for two seconds or more, until the broker sees that
 * the old segment is finished.
 */
export class ScalableConsumer<T> extends TopicsConsumer<T> {
  readonly #options: ResolvedConsumerOptions<T>;
  readonly #context: ConsumerContext;
  readonly #sets: SegmentSet<T>[] = [];
  /** Segments that this consumer has left at least once, with their topic's set. */
  readonly #left: Map<string, SegmentSet<T>> = new Map();
  /** The counts of those segments, so that totals never decrease. */
  readonly #leftTotals: Totals = {};
  #wasActive = true;

  constructor(options: ResolvedConsumerOptions<T>, context: ConsumerContext) {
    super(options, context);
    this.#options = options;
    this.#context = context;
    // Until a migration, the events come from the partitions.
    this.on("activeConsumerChange", ({ isActive }) => {
      this.#wasActive = isActive;
    });
  }

  /** Call once, before any other method. Releases everything if it rejects. @param start set for a reader */
  async subscribe(topics: readonly string[], signal: AbortSignal, start?: SegmentStart<T>): Promise<void> {
    const context = this.#context;
    const request = { signal, autoCreate: this.#options.forceTopicCreation };
    const stop = (): Promise<void> => settleAll(this.#sets.map((set) => set.close()));
    const attach = async (): Promise<void> => {
      try {
        const classic = topics.filter((topic) => !isScalable(topic)).map(parseTopic);
        for (const topic of topics.filter(isScalable)) {
          const set = this.#addSet(await LayoutWatch.open(topic, context, request), start);
          this.#checkSubscription(topic, set.isClassic);
          await set.open(signal);
        }
        const found = await Promise.all(classic.map((name) => findPartitions(name, context, request)));
        await this.attachments.addFirst(found, signal);
      } catch (error) {
        await stop();
        throw error;
      }
    };
    await this.open(attach, { start: () => {}, stop });
    for (const set of this.#sets) set.start();
  }

  /** The consumers of the attached segments. */
  get segments(): SegmentConsumer<T>[] {
    return this.#sets.flatMap((set) => set.consumers());
  }

  get needsScalableTransactions(): boolean {
    return this.#sets.some(({ isClassic }) => !isClassic);
  }

  override get isActive(): boolean {
    return this.#sets[0]?.isActive ?? false;
  }

  override statistics(): ConsumerStatistics {
    const statistics = { ...super.statistics() };
    for (const [name, count] of Object.entries(this.#leftTotals)) statistics[name as keyof Totals] += count;
    return statistics;
  }

  /** Checks for new segments before it reports that there is no message. */
  override hasMessageAvailable(given?: CallOptions): Promise<boolean> {
    const call = optionsOrRefusal("hasMessageAvailable()", given);
    if (call instanceof Refusal) return call.promise;
    return publicCall(call?.signal, async () => {
      if (await super.hasMessageAvailable(call)) return true;
      await settleAll(this.#sets.map((set) => set.refresh(call?.signal)));
      return super.hasMessageAvailable(call);
    });
  }

  override acknowledge(messages: Acknowledgeable<T>, given?: AcknowledgeOptions): Promise<void> {
    const options = optionsOrRefusal("acknowledge()", given);
    if (options instanceof Refusal) return options.promise;
    return super.acknowledge(this.#needsConfirmation(options) ? messages : this.#stillOwned(messages), options);
  }

  override acknowledgeCumulative(message: Message<T> | MessageId, given?: AcknowledgeOptions): Promise<void> {
    const options = optionsOrRefusal("acknowledgeCumulative()", given);
    if (options instanceof Refusal) return options.promise;
    if (this.#needsConfirmation(options) || !this.#hasLeft(message) || this.#options.subscriptionType === "Shared") {
      return super.acknowledgeCumulative(message, options);
    }
    return SegmentConsumer.acknowledgeUpTo(this.#left.get(idOf(message).topic ?? "")?.consumers() ?? [], idOf(message));
  }

  override negativeAcknowledge(messages: Acknowledgeable<T>, options?: NegativeAcknowledgeOptions): void {
    super.negativeAcknowledge(this.#stillOwned(messages), options);
  }

  override seek(): Promise<void> {
    return this.#unsupported("seek()", "start a reader at a time or checkpoint, or seek with the admin API");
  }

  override unsubscribe(): Promise<void> {
    return this.#unsupported("unsubscribe()", "delete the subscription with the admin API");
  }

  override getLastMessageIds(given?: CallOptions): Promise<readonly MessageId[]> {
    const call = optionsOrRefusal("getLastMessageIds()", given);
    if (call instanceof Refusal) return call.promise;
    if (this.#sets.some(({ isAssigned }) => isAssigned)) {
      return this.#unsupported("getLastMessageIds()", "this consumer has only some segments, so use a reader");
    }
    return publicCall(call?.signal, async () => {
      await settleAll(this.#sets.map((set) => set.refresh(call?.signal)));
      return super.getLastMessageIds(call);
    });
  }

  override removeTopic(given: string | TopicDefinition<T>, options?: RemoveTopicOptions): Promise<void> {
    const topic = topicNameOf(given);
    return isScalable(topic)
      ? this.#unsupported("removeTopic()", "close the consumer")
      : super.removeTopic(given, options);
  }

  #isQueue(topic: string): boolean {
    const { subscriptionType, retryEnable, deadLetterPolicy } = this.#options;
    // Retries have no order, and brokers only delay messages on shared subscriptions.
    if (this.#options.readsLeftovers) return true;
    return subscriptionType === "Shared" || (retryEnable && topic === deadLetterPolicy?.retryLetterTopic);
  }

  /** Refuses a name that the controller cannot handle. It is harmless until a migration, which also checks for it. */
  #checkSubscription(topic: string, isClassic: boolean): void {
    const { subscription, subscriptionMode } = this.#options;
    const expected = expectedStreamSubscription(subscription);
    if (expected === undefined || subscriptionMode !== "Durable" || this.#isQueue(topic)) return;
    if (!isClassic) {
      const problem = invalidOption("subscription", subscription, expected);
      throw new InvalidConfigurationError(`consumer options for ${topic}`, [problem]);
    }
    const message = `once the topic is migrated, subscription "${subscription}" of ${topic} needs ${expected}`;
    warnOnce(this.#context.logger, "PULSEWIRE_SUBSCRIPTION_NAME", message, { topic, subscription });
  }

  #addSet(watch: LayoutWatch, start: SegmentStart<T> | undefined): SegmentSet<T> {
    const set: SegmentSet<T> = new SegmentSet(
      {
        options: this.#options,
        context: this.#context,
        attachments: this.attachments,
        watch,
        start,
        onAssignment: () => this.#onAssignment(),
        onRemoved: (consumer) => this.#onRemoved(consumer, set),
      },
      this.#isQueue(watch.topic),
    );
    this.#sets.push(set);
    return set;
  }

  #onAssignment(): void {
    const { isActive } = this;
    if (isActive === this.#wasActive || this.#options.subscriptionType !== "Failover") return;
    this.emitter.emit("activeConsumerChange", { isActive });
  }

  #onRemoved(consumer: SegmentConsumer<T>, set: SegmentSet<T>): void {
    this.#left.set(consumer.topic, set);
    for (const [name, count] of Object.entries(consumer.statistics())) {
      const total = name as keyof Totals;
      if (name.startsWith("total")) this.#leftTotals[total] = (this.#leftTotals[total] ?? 0) + count;
    }
  }

  #needsConfirmation(options: AcknowledgeOptions | undefined): boolean {
    return options?.transaction !== undefined || this.#options.ackReceiptEnabled;
  }

  /** Drops the messages of segments that this consumer has left. Like any lost acknowledgement, that redelivers them. */
  #stillOwned(messages: Acknowledgeable<T>): Acknowledgeable<T> {
    return this.#left.size === 0 ? messages : toList(messages).filter((message) => !this.#hasLeft(message));
  }

  #hasLeft(message: Message<T> | MessageId): boolean {
    const topic = asStored(message as Message<T>)?.topic;
    return topic !== undefined && this.#left.has(topic) && !this.attachments.has(topic);
  }

  #unsupported(method: string, advice: string): Promise<never> {
    return rejected(
      new NotSupportedError(`${method} is not supported on a scalable topic: ${advice}`, this.errorContext),
    );
  }
}
