import { MessageId } from "@pulsewire/protocol";
import { type Clock, Deferred, isSegment, type Listener, type Timer } from "@pulsewire/protocol/internal";
import { waitBeforeClose } from "../consumer/close-wait.ts";
import type {
  Acknowledgeable,
  AcknowledgeOptions,
  ConsumerEvents,
  NegativeAcknowledgeOptions,
  ReconsumeLaterOptions,
} from "../consumer/consumer.ts";
import { PartitionConsumer } from "../consumer/partition-consumer.ts";
import type { PartitionConsumerOptions } from "../consumer/partition-context.ts";
import { ignoreRejection, settleAll } from "../consumer/promises.ts";
import type { StartPosition } from "../consumer/subscription/start-position.ts";
import { isOrdered } from "../consumer/subscription/subscribe-command.ts";
import { toList } from "../consumer/to-list.ts";
import type { ClientContext } from "../core/client-context.ts";
import type { Message } from "../message.ts";
import type { CallOptions } from "../options/call-options.ts";
import type { Transaction } from "../transaction/transaction.ts";
import { workOf } from "../transaction/transaction-work.ts";

/** A message that the application has received and not acknowledged. */
interface Delivery {
  readonly id: MessageId;
  readonly serial: number;
}

/** Returns the consumers of all attached segments of a topic. */
export type SegmentGroup<T> = () => SegmentConsumer<T>[];

/** Twice the broker's limit on a shared segment. On an unshared one, a later message's acknowledgement covers the rest. */
const MAX_DELIVERIES = 100_000;
const DRAIN_CHECK_MS = 1000;
const FIRST_IDLE_LIMIT = 4;
const FIRST_ABORT_CHECK_MS = 50;
const LAST_ABORT_CHECK_MS = 3200;
const LAST_OVERDUE_CHECK_MS = 120_000;

/** Orders deliveries across segments. It outlives their consumers, because the application may acknowledge late. */
const serials: WeakMap<MessageId, number> = new WeakMap();
let nextSerial = 0;

/**
 * Consumes one segment. It can hold its messages back, and it tracks those that the application has received, for
 * cumulative acknowledgements across segments and for handing the segment to another consumer.
 */
export class SegmentConsumer<T> extends PartitionConsumer<T> {
  readonly segmentId: number;
  /** Undefined if deliveries need no tracking. */
  readonly #group: SegmentGroup<T> | undefined;
  readonly #context: ClientContext;
  readonly #clock: Clock;
  readonly #onAvailable: (() => void) | undefined;
  readonly #ackTimeoutMs: number;
  /** Whether it is the segment's only active consumer, so that the broker accepts cumulative acknowledgements. */
  readonly #isSoleConsumer: boolean;
  /** By {@link keyOf}, in delivery order. */
  readonly #deliveries: Map<string, Delivery> = new Map();
  /** The earliest message that each open transaction has acknowledged. */
  readonly #transactions: Map<Transaction, MessageId> = new Map();
  /** Messages of aborted transactions that the broker has not redelivered yet. */
  readonly #aborted: Map<MessageId, Timer> = new Map();
  /** By {@link keyOf}. Those of them that no longer hold back the other messages. */
  readonly #overdue: Map<string, Timer> = new Map();
  #lastDelivered: MessageId | undefined;
  #hasStarted = false;
  /** Whether an end notice starts a drain check. Undefined until the segment is sealed. */
  #checksOnNotice: boolean | undefined;
  /** Whether the broker has reported the segment's end since the last drain check. */
  #hasEndNotice = false;
  #drainTimer: Timer | undefined;
  /** Drain checks in a row that found a backlog although this consumer had nothing to do. */
  #idleChecks = 0;
  #idleLimit = FIRST_IDLE_LIMIT;
  /** Whether a negative acknowledgement is going to rewind the segment. */
  #isRewindDue = false;
  #released: Deferred<void> | undefined;
  #releaseTimer: Timer | undefined;
  #abortsApplied: Deferred<void> | undefined;
  /** Taken before closing drops the queued messages. */
  #closedAt: { readonly position: StartPosition | undefined } | undefined;

  /** @param onDrained called when {@link isDrained} becomes true */
  constructor(settings: PartitionConsumerOptions<T>, group: SegmentGroup<T> | undefined, onDrained: () => void) {
    super({ ...settings, acknowledgesSkipped: true });
    this.segmentId = settings.partitionIndex;
    this.#group = group;
    this.#context = settings.context;
    this.#clock = settings.context.clock;
    this.#onAvailable = settings.onAvailable;
    this.#isSoleConsumer = isOrdered(settings.options.subscriptionType);
    this.#ackTimeoutMs = settings.options.ackTimeoutMs;
    super.on("endOfTopic", onDrained);
    // Everything is redelivered after a reconnect, and the ids may belong to another cluster by then.
    this.on("stateChange", () => this.#forgetAll());
  }

  /** Acknowledges everything that the application received from these segments, up to the message with this id. */
  static acknowledgeUpTo<T>(
    consumers: readonly SegmentConsumer<T>[],
    id: MessageId,
    options?: AcknowledgeOptions,
  ): Promise<void> {
    const serial = serials.get(id) ?? -1;
    return ignoreRejection(settleAll(consumers.map((consumer) => consumer.#acknowledgeOwn(serial, options))));
  }

  /** Whether the segment is sealed and all its messages are acknowledged. */
  get isDrained(): boolean {
    return super.hasReachedEndOfTopic;
  }

  /** Where another reader can continue without missing a message. */
  get checkpoint(): StartPosition | undefined {
    return this.#closedAt === undefined ? this.readPosition : this.#closedAt.position;
  }

  /** The end of a segment is not the end of its topic. */
  override get hasReachedEndOfTopic(): boolean {
    return false;
  }

  override on<K extends keyof ConsumerEvents>(name: K, listener: Listener<ConsumerEvents[K]>): () => void {
    if (name === "endOfTopic") return () => {};
    if (name !== "activeConsumerChange") return super.on(name, listener);
    // Once a migrated partition is being handed over, the assignment says whether the consumer is active.
    return super.on(name, (event) => (this.#released === undefined ? listener(event) : undefined));
  }

  override get queuedMessages(): number {
    return this.#isHeld ? 0 : super.queuedMessages;
  }

  /** Starts delivering. Until then, messages are only prefetched. */
  startDelivery(): void {
    this.#hasStarted = true;
    this.#onAvailable?.();
  }

  /** Call once the layout shows the segment as sealed. Polls, because the broker may not report the end after a seek. */
  awaitDrained(): void {
    // A migration publishes its layout before it terminates the partitions, so one that was being read awaits the poll.
    // One that was attached later is taken to be terminated, or every new reader would wait.
    this.#checksOnNotice ??= isSegment(this.topic) || !this.#hasStarted;
    if (this.isDrained || this.#closedAt !== undefined) return;
    if (this.#hasEndNotice && this.#checksOnNotice) void this.#checkDrained();
    const poll = async (): Promise<void> => {
      await this.#checkDrained();
      this.#drainTimer = undefined;
      if (!this.isDrained) this.#recoverSkipped();
      this.awaitDrained();
    };
    this.#drainTimer ??= this.#clock.setTimeout(() => void poll(), DRAIN_CHECK_MS);
  }

  /** Stops delivering, and resolves once the application has finished with the messages that it has received. */
  release(): Promise<void> {
    this.#released ??= new Deferred();
    // A message that times out is not delivered here again, so nothing would acknowledge it.
    if (this.#ackTimeoutMs > 0) {
      this.#releaseTimer ??= this.#clock.setTimeout(() => this.#forgetAll(), this.#ackTimeoutMs);
    }
    this.#checkReleased();
    return this.#released.promise;
  }

  override tryReceive(accepts?: (message: Message<T>) => boolean): Message<T> | undefined {
    const message = this.#isHeld ? undefined : super.tryReceive(accepts);
    if (message !== undefined && this.#group !== undefined) this.#track(message.messageId);
    return message;
  }

  abandon(message: Message<T>): void {
    if (this.#deliveries.get(keyOf(message.messageId))?.id === message.messageId) this.#forget(message, undefined);
  }

  override acknowledge(messages: Acknowledgeable<T>, options?: AcknowledgeOptions): Promise<void> {
    const acknowledged = super.acknowledge(messages, options);
    this.#forget(messages, options?.transaction);
    return acknowledged;
  }

  override negativeAcknowledge(messages: Acknowledgeable<T>, options?: NegativeAcknowledgeOptions): void {
    super.negativeAcknowledge(messages, options);
    this.#isRewindDue ||= !toList(messages).every((message) => this.isStale(message));
    this.#forget(messages, undefined);
  }

  override redeliverUnacknowledgedMessages(): void {
    super.redeliverUnacknowledgedMessages();
    this.#forgetAll();
  }

  /** Acknowledges a message and all that the application received before it, from any segment. */
  override acknowledgeCumulative(message: Message<T> | MessageId, options?: AcknowledgeOptions): Promise<void> {
    if (this.#group === undefined) return super.acknowledgeCumulative(message, options);
    // Its id says nothing about the order of the current deliveries.
    if (this.isStale(message)) return this.acknowledge(message, options);
    const given = idOf(message);
    const tracked = this.#deliveries.get(keyOf(given))?.id;
    // A stored copy of an id stands for the message's latest delivery.
    const id = serials.has(given) ? given : (tracked ?? given);
    const acknowledged = SegmentConsumer.acknowledgeUpTo(this.#group(), id, options);
    if (id === tracked) return acknowledged;
    // The message may be from a time when the segment was shared, so this consumer need not have seen all before it.
    const earlier = Array.from(this.#deliveries.values(), (own) => own.id).filter((own) => own.isBefore(id));
    return ignoreRejection(settleAll([acknowledged, this.acknowledge([...earlier, message], options)]));
  }

  override reconsumeLaterCumulative(
    message: Message<T>,
    delayMs: number,
    options?: ReconsumeLaterOptions,
  ): Promise<void> {
    const group = this.#group;
    if (group === undefined) return super.reconsumeLaterCumulative(message, delayMs, options);
    const published = this.reconsumeLater(message, delayMs, options);
    return ignoreRejection(published.then(() => SegmentConsumer.acknowledgeUpTo(group(), message.messageId)));
  }

  override close(call?: CallOptions): Promise<void> {
    this.#closedAt ??= { position: this.readPosition };
    for (const timer of [this.#drainTimer, this.#releaseTimer, ...this.#overdue.values()]) {
      this.#clock.clearTimeout(timer);
    }
    if (this.#aborted.size === 0) return super.close(call);
    // The next consumer would skip the messages of an abort that the segment has not applied yet.
    this.#abortsApplied ??= new Deferred();
    return waitBeforeClose(this.#abortsApplied.promise, this.#context).then(() => {
      for (const timer of this.#aborted.values()) this.#clock.clearTimeout(timer);
      this.#aborted.clear();
      return super.close(call);
    });
  }

  /** The broker also reports the end while a segment's last writes are in flight, so this only brings a check forward. */
  protected override onReachedEndOfTopic(): void {
    this.#hasEndNotice = true;
    if (this.#checksOnNotice === true) this.awaitDrained();
  }

  async #checkDrained(): Promise<void> {
    this.#hasEndNotice = false;
    const [stats] = await this.getBrokerConsumerStats().catch(() => []);
    if (stats?.msgBacklog === 0) super.onReachedEndOfTopic();
  }

  get #isHeld(): boolean {
    return !this.#hasStarted || this.#released !== undefined || this.#aborted.size > 0;
  }

  #track(id: MessageId): void {
    const deliveries = this.#deliveries;
    if (this.#isSoleConsumer && this.#lastDelivered?.isBefore(id) === false) {
      // The segment was rewound, so the later messages will be redelivered too.
      this.#isRewindDue = false;
      for (const [key, delivery] of deliveries) if (delivery.id.isAfter(id)) deliveries.delete(key);
    }
    this.#lastDelivered = id;
    this.#idleChecks = 0;
    const key = keyOf(id);
    if (this.#overdue.size > 0) {
      this.#clock.clearTimeout(this.#overdue.get(key));
      this.#overdue.delete(key);
    }
    deliveries.delete(key);
    deliveries.set(key, { id, serial: nextSerial });
    serials.set(id, nextSerial++);
    if (deliveries.size > MAX_DELIVERIES) deliveries.delete(deliveries.keys().next().value ?? key);
  }

  #acknowledgeOwn(serial: number, options: AcknowledgeOptions | undefined): Promise<void> {
    const ids: MessageId[] = [];
    for (const delivery of this.#deliveries.values()) {
      if (delivery.serial > serial) break;
      ids.push(delivery.id);
    }
    const last = ids.at(-1);
    if (last === undefined) return Promise.resolve();
    if (!this.#isSoleConsumer) return this.acknowledge(ids, options);
    const acknowledged = super.acknowledgeCumulative(last, options);
    this.#forget(ids, options?.transaction);
    return acknowledged;
  }

  #forget(messages: Acknowledgeable<T>, transaction: Transaction | undefined): void {
    if (this.#group === undefined) return;
    for (const id of toList(messages).map(idOf)) {
      if (this.isStale(id)) continue;
      this.#deliveries.delete(keyOf(id));
      if (transaction?.state === "OPEN") this.#holdInTransaction(id, transaction);
    }
    this.#checkReleased();
  }

  #forgetAll(): void {
    this.#deliveries.clear();
    this.#isRewindDue = false;
    this.#checkReleased();
  }

  /** Delays a release until the transaction ends. After an abort, the next consumer would get the message too late. */
  #holdInTransaction(id: MessageId, transaction: Transaction): void {
    if (this.#transactions.get(transaction)?.isBefore(id) !== true) this.#transactions.set(transaction, id);
    const onEnded = (isAborted: boolean): void => {
      const earliest = this.#transactions.get(transaction) ?? id;
      this.#transactions.delete(transaction);
      const isOpen = this.#closedAt === undefined;
      if (isAborted && isOpen && this.#isSoleConsumer) this.#awaitAborted(earliest, FIRST_ABORT_CHECK_MS);
      this.#checkReleased();
    };
    const participant = { onCommitted: () => onEnded(false), onAborted: () => onEnded(true) };
    workOf(transaction, "acknowledge options").join(this, () => participant);
  }

  /**
   * A segment learns of an abort some time after the coordinator has confirmed it, and a redelivery before that skips
   * the transaction's messages. So the request is repeated until they arrive, and nothing is delivered meanwhile.
   */
  #awaitAborted(id: MessageId, delayMs: number): void {
    const check = (): void => {
      const isOver = this.isStale(id) || this.isQueued(id) || (this.#closedAt !== undefined && this.state !== "ready");
      if (!isOver) super.redeliverUnacknowledgedMessages();
      if (!isOver && delayMs < LAST_ABORT_CHECK_MS) {
        this.#awaitAborted(id, 2 * delayMs);
        return;
      }
      if (!isOver) this.#awaitOverdue(id, 2 * delayMs);
      this.#aborted.delete(id);
      if (this.#aborted.size === 0) this.#abortsApplied?.resolve();
      this.#checkReleased();
      this.#onAvailable?.();
    };
    this.#clock.clearTimeout(this.#aborted.get(id));
    this.#aborted.set(id, this.#clock.setTimeout(check, delayMs));
  }

  /** Continues {@link #awaitAborted} until the message is delivered. It may have expired, so this ends too. */
  #awaitOverdue(id: MessageId, delayMs: number): void {
    const key = keyOf(id);
    this.#clock.clearTimeout(this.#overdue.get(key));
    this.#overdue.delete(key);
    if (this.#closedAt !== undefined || delayMs > LAST_OVERDUE_CHECK_MS) return;
    const check = (): void => {
      if (!this.isStale(id) && !this.isQueued(id)) super.redeliverUnacknowledgedMessages();
      this.#awaitOverdue(id, 2 * delayMs);
    };
    this.#overdue.set(key, this.#clock.setTimeout(check, delayMs));
  }

  /**
   * The broker skips messages that a transaction holds, and does not return to them if it aborts. On a sealed segment,
   * they would hold back the children forever.
   */
  #recoverSkipped(): void {
    const canRecover = this.#isSoleConsumer && this.#group !== undefined && this.#closedAt === undefined;
    const isBusy = this.#isHeld || this.#isRewindDue || !this.#isFinished || super.queuedMessages > 0;
    this.#idleChecks = canRecover && !isBusy && this.state === "ready" ? this.#idleChecks + 1 : 0;
    if (this.#idleChecks < this.#idleLimit) return;
    // A large message may still be on its way, so each attempt waits longer.
    this.#idleLimit *= 2;
    super.redeliverUnacknowledgedMessages();
  }

  /** Whether the application has finished with the messages that it has received. */
  get #isFinished(): boolean {
    return this.#deliveries.size + this.#transactions.size + this.#aborted.size === 0;
  }

  #checkReleased(): void {
    if (this.#isFinished) this.#released?.resolve();
  }
}

export function idOf<T>(message: Message<T> | MessageId): MessageId {
  return MessageId.isMessageId(message) ? message : message.messageId;
}

/** A batch of one may be named with or without an index. */
function keyOf({ ledger, entry, batchIndex }: MessageId): string {
  return `${ledger}:${entry}:${Math.max(0, batchIndex)}`;
}
