import type { SchemaInfo } from "@pulsewire/protocol";
import {
  DEAD_LETTER_SUFFIX,
  deadLetterTopicOf,
  parentTopicOf,
  RETRY_SUFFIX,
  retainingSubscriptionOf,
  retryTopicOf,
  warnOnce,
  withoutSegment,
} from "@pulsewire/protocol/internal";
import { InvalidMessageError, MemoryBufferIsFullError, PulsarError } from "../../errors.ts";
import { operatorLogOf } from "../../faults/background-faults.ts";
import { isDefaultLogger } from "../../faults/default-logger.ts";
import { listenerFailures, reasonProperty } from "../../faults/failure-reason.ts";
import { keepsCopiesLocal } from "../../geo-replication.ts";
import type { Message } from "../../message.ts";
import { asStored, PUBLICATION_PROPERTY } from "../../message-identity.ts";
import { MESSAGE_OVERHEAD_BYTES } from "../../producer/outgoing-message.ts";
import type { ProducerOptions } from "../../producer/producer-options.ts";
import type { ProducerMessage } from "../../producer-message.ts";
import { SchemaPropertyCache } from "../../schema/schema-property.ts";
import type { Discard } from "../acknowledgement/discard.ts";
import type { NegativeAcks } from "../acknowledgement/negative-acks.ts";
import { EntryMap, type EntryPosition, MessageMap } from "../entry-map.ts";
import { redeliveryDelayMs } from "../options/redelivery-backoff.ts";
import { randomName } from "../options/resolve-consumer-options.ts";
import type { PartitionContext } from "../partition-context.ts";
import { entriesOf, ReceivedMessage } from "../receiving/received-message.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import { copyMessage, DEAD_LETTER_PROPERTIES, type MessageOrigin, reconsumeTimesOf } from "./dead-letter-message.ts";
import type { DeadLetterPolicy } from "./dead-letter-policy.ts";
import { DeadLetterProducer } from "./dead-letter-producer.ts";
import { findSchema } from "./dead-letter-schema.ts";
import { markCopy } from "./other-copies.ts";
import { publicationProperty } from "./publication.ts";
import { type Copy, RefusedCopies, refusalIn } from "./refused-copies.ts";
import { isRetryPartition } from "./retry-topics.ts";

/** Limit on entries with a locally tracked redelivery count. */
const MAX_COUNTED = 10_000;

/**
 * Applies the dead letter policy. After its final delivery, a message is published to the dead letter topic and then
 * acknowledged. If publishing fails it is redelivered, so it is always in at least one of the two topics.
 */
export class DeadLetters<T> {
  /** Messages that the application holds on their final delivery. */
  readonly finalDeliveries: MessageMap<EntryPosition, ReceivedMessage<T>> = new MessageMap();
  /** Ids of messages whose latest delivery was dropped from the receiver queue, and so does not count. */
  readonly dropped: Set<string> = new Set();
  readonly #partition: PartitionContext<T>;
  readonly #discard: Discard<T>;
  readonly #negativeAcks: NegativeAcks;
  readonly #maxRedeliverCount: number;
  /** Redelivery counts for Exclusive and Failover subscriptions, where the broker does not keep them. */
  readonly #redeliveries: EntryMap<number> | undefined;
  /** Dead letters being published, by message id. The original may be redelivered in the meantime. */
  #inFlight: Set<string> = new Set();
  /** Also includes those from before a seek. */
  readonly #publishing: Set<Promise<void>> = new Set();
  readonly #deadLetterTopic: string;
  readonly #deadLetters: DeadLetterProducer;
  /** Entries whose dead letter failed. They are redelivered even if the rest of their batch is dead-lettered. */
  readonly #failed: EntryMap<true> = new EntryMap();
  readonly #retryTopic: string;
  readonly #retryLetters: DeadLetterProducer;
  /** Undefined for a worker, which knows better when a message returns. */
  readonly #refused: RefusedCopies | undefined;
  /** Producers recognise a schema by its identity. */
  readonly #carriedSchemas: SchemaPropertyCache<SchemaInfo> = new SchemaPropertyCache((info) => info);

  constructor(
    partition: PartitionContext<T>,
    discard: Discard<T>,
    negativeAcks: NegativeAcks,
    policy: DeadLetterPolicy,
  ) {
    this.#partition = partition;
    this.#discard = discard;
    this.#negativeAcks = negativeAcks;
    this.#maxRedeliverCount = policy.maxRedeliverCount;
    this.#redeliveries = isOrdered(partition.options.subscriptionType) ? new EntryMap(MAX_COUNTED) : undefined;
    const { topic, subscription } = partition.options;
    this.#deadLetterTopic = policy.deadLetterTopic ?? deadLetterTopicOf(topic, subscription);
    this.#deadLetters = this.#createProducer(this.#deadLetterOptions(policy));
    this.#retryTopic = policy.retryLetterTopic ?? retryTopicOf(topic, subscription);
    this.#retryLetters = this.#createProducer(this.#retryLetterOptions(policy));
    const { clock, refusals } = partition.context;
    if (partition.taker !== undefined) return;
    this.#refused = new RefusedCopies({ clock, retriedRefusalOf: (name) => refusals?.find(name) });
  }

  /** See {@link RefusedCopies.problem}. */
  get problem(): string | undefined {
    return this.#refused?.problem;
  }

  /**
   * Returns true if an incoming message must not reach the application, because it exceeds the redelivery limit and is
   * dead-lettered now, or because its dead letter is already in flight.
   */
  withholds(message: ReceivedMessage<T>): boolean {
    if (this.#inFlight.size > 0 && this.#inFlight.has(message.messageId.toString())) return true;
    if (!this.isPastLimit(message)) return false;
    if (this.dropped.has(message.messageId.toString())) return false;
    this.#deadLetter(message);
    return true;
  }

  /** Counts an entry that cannot be decoded as a failed delivery. Until the limit, another consumer may still read it. */
  onUndecodable(message: ReceivedMessage<T>): void {
    // An ordered subscription is left alone, because it would redeliver everything.
    if (this.withholds(message) || isOrdered(this.#partition.options.subscriptionType)) return;
    for (const { ledger, entry } of entriesOf(ReceivedMessage.entryOf(message))) this.#negativeAcks.add(ledger, entry);
  }

  isPastLimit(message: ReceivedMessage<T>): boolean {
    return this.#redeliveriesOf(message) > this.#maxRedeliverCount;
  }

  /** Called when a redelivery drops a queued, unseen message. Aborts can raise its count by more than one. */
  onDropped(message: ReceivedMessage<T>): void {
    this.dropped.add(message.messageId.toString());
    if (this.dropped.size > MAX_COUNTED) this.dropped.delete(this.dropped.values().next().value ?? "");
  }

  /** Called when the application receives a message. */
  onTaken(message: ReceivedMessage<T>): void {
    if (this.dropped.size > 0) this.dropped.delete(message.messageId.toString());
    if (this.#redeliveriesOf(message) < this.#maxRedeliverCount) return;
    this.finalDeliveries.setMessage(ReceivedMessage.entryOf(message), ReceivedMessage.batchIndexOf(message), message);
  }

  /** @param batchIndex -1 for the whole entry */
  onAcknowledged(entry: EntryPosition, batchIndex: number): void {
    if (batchIndex < 0) this.#redeliveries?.delete(entry.ledger, entry.entry);
    this.finalDeliveries.deleteMessage(entry, batchIndex);
  }

  /** Called before a full redelivery, which rebuilds this state. */
  clear(): void {
    this.finalDeliveries.clear();
    this.#failed.clear();
  }

  /** Resets the redelivery counts, after a seek or cluster switch. */
  reset(): void {
    this.#redeliveries?.clear();
    // Their originals will not be acknowledged, so they must be delivered again.
    this.#inFlight = new Set();
  }

  /** Dead-letters the entries that have had their final delivery and returns the rest for redelivery. */
  divertExhausted(entries: readonly EntryPosition[]): readonly EntryPosition[] {
    const others = this.finalDeliveries.size === 0 ? entries : this.#deadLetterExhausted(entries);
    for (const { ledger, entry } of others) {
      this.#failed.delete(ledger, entry);
      this.#redeliveries?.set(ledger, entry, (this.#redeliveries.get(ledger, entry) ?? 0) + 1);
    }
    return others;
  }

  /**
   * Publishes a message to the retry topic, or to the dead letter topic once its retries are exhausted. Rejects like
   * `send`, and with InvalidMessageError for anything but a received message.
   *
   * @param count the copy's number of retries, by default one more than the message's
   */
  async sendLater(
    given: Message<T>,
    delayMs: number,
    properties: Readonly<Record<string, string>>,
    count?: number,
  ): Promise<void> {
    const message = asStored(given);
    const { taker, source } = this.#partition;
    const isFirstCopy = source.restore === undefined;
    const schema = await this.#schemaOf(message);
    // As in the Java client, the given properties can set the count.
    const times = count ?? reconsumeTimesOf({ ...message.properties, ...properties }) + 1;
    const origin = this.#originOf(parentTopicOf(message.topic));
    const extraProperties = {
      ...properties,
      ...(taker !== undefined && isFirstCopy && publicationProperty(message)),
      [DEAD_LETTER_PROPERTIES.reconsumeTimes]: String(times),
      [DEAD_LETTER_PROPERTIES.delayTime]: String(delayMs),
    };
    const copy = copyMessage(message, origin, extraProperties);
    if (times > this.#maxRedeliverCount) {
      await this.#sendDeadLetter(copy, message, schema);
      this.#logExhausted(message);
    } else
      await this.#watch(
        message,
        "retry",
        this.#retryLetters.send(
          { ...markCopy(copy, this.#retryTopic, origin.subscription), deliverAfterMs: delayMs },
          message,
          schema,
        ),
      );
  }

  /** Publishes a message to the dead letter topic. Rejects like {@link sendLater}. */
  async sendNow(given: Message<T>, properties: Readonly<Record<string, string>>): Promise<void> {
    const message = asStored(given);
    const schema = await this.#schemaOf(message);
    const copy = copyMessage(message, this.#originOf(withoutSegment(message.topic)), properties);
    const { [PUBLICATION_PROPERTY]: _, ...kept }: Record<string, string> = copy.properties ?? {};
    await this.#sendDeadLetter({ ...copy, properties: kept }, message, schema);
  }

  #sendDeadLetter(
    copy: ProducerMessage<Uint8Array>,
    message: Message<T>,
    schema: SchemaInfo | undefined,
  ): Promise<void> {
    const { deadLetterPolicy, subscription } = this.#partition.options;
    const marked = markCopy(copy, this.#deadLetterTopic, retainingSubscriptionOf(deadLetterPolicy, subscription));
    return this.#watch(message, "dead letter", this.#deadLetters.send(marked, message, schema));
  }

  #watch(message: Message<T>, kind: Copy["kind"], storing: Promise<void>): Promise<void> {
    if (this.#refused === undefined) return storing;
    const { negativeAckRedeliveryBackoff: backoff, negativeAckRedeliveryDelayMs: delayMs } = this.#partition.options;
    const backoffMs = backoff === undefined ? delayMs : redeliveryDelayMs(backoff, message.redeliveryCount);
    const topic = kind === "retry" ? this.#retryTopic : this.#deadLetterTopic;
    return this.#refused.watch(message, { kind, topic, backoffMs }, storing);
  }

  #originOf(topic: string): MessageOrigin {
    const { options, context } = this.#partition;
    const isLocal = keepsCopiesLocal(options, context.geoReplication);
    const hasCopyName = [RETRY_SUFFIX, DEAD_LETTER_SUFFIX].some((end) => parentTopicOf(topic).endsWith(`-${end}`));
    return { topic, subscription: options.subscription, isCopy: hasCopyName || isRetryPartition(options), isLocal };
  }

  /** @param drain false to abandon in-flight dead letters, leaving the originals on the subscription */
  async close(drain: boolean): Promise<void> {
    this.finalDeliveries.clear();
    if (drain) await Promise.all(this.#publishing);
    await Promise.all([this.#deadLetters.close(drain), this.#retryLetters.close(drain)]);
  }

  #deadLetterExhausted(entries: readonly EntryPosition[]): readonly EntryPosition[] {
    const deadLettered: EntryMap<true> = new EntryMap();
    for (const { ledger, entry } of entries) {
      const messages = this.finalDeliveries.get(ledger, entry)?.values;
      if (messages === undefined) continue;
      this.finalDeliveries.delete(ledger, entry);
      for (const message of messages.values()) {
        this.#deadLetter(message);
        for (const position of entriesOf(ReceivedMessage.entryOf(message)))
          deadLettered.set(position.ledger, position.entry, true);
      }
    }
    return entries.filter(({ ledger, entry }) => !deadLettered.has(ledger, entry) || this.#failed.has(ledger, entry));
  }

  #redeliveriesOf(message: ReceivedMessage<T>): number {
    if (this.#redeliveries === undefined) return message.redeliveryCount;
    const entry = ReceivedMessage.entryOf(message);
    return this.#redeliveries.get(entry.ledger, entry.entry) ?? 0;
  }

  #deadLetter(message: ReceivedMessage<T>): void {
    const id = message.messageId.toString();
    const inFlight = this.#inFlight;
    if (inFlight.has(id)) return;
    inFlight.add(id);
    const done = this.#publishAndAcknowledge(message).finally(() => {
      inFlight.delete(id);
      this.#publishing.delete(done);
    });
    this.#publishing.add(done);
  }

  /** Never rejects. */
  async #publishAndAcknowledge(message: ReceivedMessage<T>): Promise<void> {
    const { options, context, signal } = this.#partition;
    const { topic } = options;
    const { deadLetterLimiter: limiter } = context;
    const bytes = message.size + MESSAGE_OVERHEAD_BYTES;
    try {
      if (limiter?.tryAcquire(bytes) === false) {
        throw new MemoryBufferIsFullError(`pending dead letters have reached ${limiter.limit} bytes`, { topic });
      }
      const reason = ReceivedMessage.entryOf(message).decodeError?.message ?? listenerFailures.get(message);
      await this.sendNow(message, reasonProperty(reason)).finally(() => limiter?.release(bytes));
    } catch (error) {
      if (signal.aborted || this.#partition.isStale(message)) return;
      this.#logFailure(error);
      for (const { ledger, entry } of entriesOf(ReceivedMessage.entryOf(message))) {
        this.#failed.set(ledger, entry, true);
        this.#negativeAcks.add(ledger, entry);
      }
      return;
    }
    this.#logExhausted(message);
    await this.#discard("deadLetter", { message }).catch((error: unknown) => {
      context.logger.warn("failed to acknowledge a dead-lettered message", { topic, error: describeError(error) });
    });
  }

  #logFailure(error: unknown): void {
    const { logger } = this.#partition.context;
    const { topic } = this.#partition.options;
    const refusal = refusalIn(error);
    const what = `messages are redelivered until they can be stored in ${this.#deadLetterTopic}`;
    if (refusal === undefined) logger.warn("failed to publish a dead letter", { topic, error: describeError(error) });
    else operatorLogOf(logger).failure("refused dead letter", "PULSEWIRE_DEAD_LETTER_FAILED", what, refusal);
  }

  /** A logger gets a line per message. Without one, only the first is reported. */
  #logExhausted({ topic, messageId }: Message<T>): void {
    const { logger } = this.#partition.context;
    const { subscription } = this.#partition.options;
    const code = "PULSEWIRE_DEAD_LETTER";
    const text = `subscription "${subscription}" moved a message to the dead letter topic ${this.#deadLetterTopic} after it reached maxRedeliverCount (${this.#maxRedeliverCount})`;
    if (isDefaultLogger(logger)) warnOnce(logger, code, text);
    else logger.warn(text, { code, topic, subscription, messageId: messageId.toString() });
  }

  /** Returns the message's writer schema, which may differ from the consumer's. */
  async #schemaOf(message: Message<T>): Promise<SchemaInfo | undefined> {
    const { options, context } = this.#partition;
    if (!isMessage(message)) throw new InvalidMessageError("expected a received message", { topic: options.topic });
    const { metadata, writer, positionEpoch } = ReceivedMessage.entryOf(message);
    const carried = this.#carriedSchemas.of(message.topic, metadata);
    if (carried !== undefined || !metadata.schemaVersion?.length) return carried;
    // In another cluster, the version names another schema.
    const hasSwitched = positionEpoch.clusterEpoch !== context.clusterEpoch?.();
    if (writer?.info !== undefined || hasSwitched) return writer?.info;
    return findSchema(context.lookup, message.topic, metadata.schemaVersion);
  }

  #deadLetterOptions(policy: DeadLetterPolicy): ProducerOptions {
    const { topic, subscription, consumerName } = this.#partition.options;
    const random = randomName(this.#partition.context.random);
    return {
      batchingEnabled: false,
      chunkingEnabled: true,
      name: `${topic}-${subscription}-${consumerName}-${random}-DLQ`,
      ...policy.deadLetterProducer,
      initialSubscriptionName: retainingSubscriptionOf(policy, subscription),
      topic: this.#deadLetterTopic,
    };
  }

  #retryLetterOptions(policy: DeadLetterPolicy): ProducerOptions {
    return {
      batchingEnabled: false,
      chunkingEnabled: true,
      ...policy.retryLetterProducer,
      topic: this.#retryTopic,
    };
  }

  #createProducer(options: ProducerOptions): DeadLetterProducer {
    const { context, signal } = this.#partition;
    const { schema, dataKeys } = this.#partition.options;
    return new DeadLetterProducer({ context, signal, options }, dataKeys, schema.info);
  }
}

function isMessage<T>(value: Message<T>): value is ReceivedMessage<T> {
  return typeof value === "object" && value !== null && ReceivedMessage.entryOf(value) !== undefined;
}

function describeError(error: unknown): string {
  return error instanceof PulsarError ? `${error.code}: ${error.message}` : String(error);
}
