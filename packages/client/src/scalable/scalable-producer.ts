import type { Int64, MessageId } from "@pulsewire/protocol";
import { Deferred, onAbort, resolvesWithin, untilAborted } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { InvalidMessageError, NotConnectedError, type PulsarError, TimeoutError } from "../errors.ts";
import { FlowControl } from "../producer/flow-control.ts";
import { SEND_COST_BYTES } from "../producer/heap-costs.ts";
import {
  MESSAGE_OVERHEAD_BYTES,
  type OutgoingMessage,
  type SendReject,
  type SendResolve,
} from "../producer/outgoing-message.ts";
import { PartitionProducer } from "../producer/partition-producer.ts";
import { isSendObserved, observeSend, prepareMessage } from "../producer/prepare-send.ts";
import type { ResolvedProducerOptions } from "../producer/producer-options.ts";
import { promiseOf, rejectEarly, type SendResult } from "../producer/send-result.ts";
import type { SendTarget, TargetSettings } from "../producer/send-target.ts";
import { SendTimer } from "../producer/send-timer.ts";
import { storeIdentity } from "../producer/store-identity.ts";
import type { ProducerMessage, SendOptions } from "../producer-message.ts";
import { type ProducerStatistics, ProducerStatisticsRecorder } from "../statistics/producer-statistics.ts";
import { FOLLOWS_MIGRATION, type Layout, type Segment } from "../topics/layout.ts";
import type { LayoutWatch } from "../topics/layout-watch.ts";
import type { Transaction } from "../transaction/transaction.ts";
import { workOf } from "../transaction/transaction-work.ts";
import { hasCode } from "../util/has-code.ts";
import { Limiter } from "../util/limiter.ts";
import { SegmentRouter } from "./segment-router.ts";

/** A message, from `send()` until it settles. */
interface Send {
  readonly message: OutgoingMessage;
  readonly result: SendResult;
  /** The result that its transaction waits for. */
  readonly sent: Promise<MessageId> | undefined;
  readonly transaction: Transaction | undefined;
  /** The application's values. A segment's producer overwrites those on the message. */
  readonly sequenceId: Int64 | undefined;
  readonly batchName: string;
  /** Monotonic time of the `send()` call. */
  readonly startedAtMs: number;
  /** Waiting for capacity, waiting for the next layout, or with a segment's producer. */
  stage: "blocked" | "held" | "submitted";
  /** The segment that it was last routed to. */
  segment?: string;
  /** Whether that segment's producer has been connected since, so that the message may have been written. */
  mayBeStored?: boolean;
  /** Whether a segment's producer wrote it before the send failed. */
  wasSent?: boolean;
  /** Resolves when the message leaves the producer. A signal can reject `result` before that. Created on demand. */
  removed?: Deferred<void>;
}

/** How long to wait for the layout that replaces a sealed segment before asking for it and trying again. */
const LAYOUT_WAIT_MS = 1000;

/**
 * Publishes to a scalable topic through one {@link PartitionProducer} per active segment.
 *
 * When a segment is sealed, new messages are held until every message on that segment is stored or rejected. The
 * rejected and the held ones are then routed again in `send()` order, so no message overtakes another of its key. That
 * needs a copy of each pending message, so flow control is here instead of in the segments' producers.
 */
export class ScalableProducer<T> implements SendTarget {
  readonly topic: string;
  readonly #settings: TargetSettings<T>;
  readonly #options: ResolvedProducerOptions<T>;
  readonly #context: ClientContext;
  readonly #watch: LayoutWatch;
  readonly #router: SegmentRouter<T>;
  readonly #flowControl: FlowControl;
  /** Covers the messages that no segment's producer has. */
  readonly #sendTimer: SendTimer;
  readonly #recorder: ProducerStatisticsRecorder;
  /** By segment name. */
  readonly #producers: Map<string, PartitionProducer<T>> = new Map();
  /** The segments of the current layout that have turned out to be sealed. */
  readonly #sealed: Set<string | undefined> = new Set();
  /** In `send()` order. */
  readonly #sends: Map<OutgoingMessage, Send> = new Map();
  /** The layout that messages are routed by. It trails the watch's during a switch. */
  #layout: Layout;
  /** Set while messages are held. Resolving it ends the wait for a new layout. */
  #switching: Deferred<void> | undefined;
  /** Set when a segment's queue fails. The waiting messages are rejected after its oldest one. */
  #queueError: PulsarError | undefined;
  /** Pending flushes. They also apply to messages that are still blocked or held. */
  #flushes = 0;
  #isFlushDue = false;
  #name: string | undefined;
  /** These two cover only the producers that have been retired. */
  #lastSequenceId = -1n;
  #receipts = 0;
  #isOpening = true;
  /** Set by `stop()`. Later sends reject with its error. */
  #stopped: { readonly error: unknown } | undefined;

  /** @param watch closed with the producer */
  constructor(settings: TargetSettings<T>, watch: LayoutWatch) {
    const { options, context } = settings;
    this.topic = options.topic;
    this.#settings = settings;
    this.#options = options;
    this.#context = context;
    this.#watch = watch;
    this.#layout = watch.layout;
    this.#name = options.name;
    this.#router = new SegmentRouter(options, context, watch.layout);
    const limits = [options.maxPendingMessages, options.maxPendingMessagesAcrossPartitions].filter((max) => max > 0);
    this.#flowControl = new FlowControl(
      context.memoryLimiter,
      limits.length === 0 ? 0 : Math.min(...limits),
      (message) => this.#dispatch(this.#sends.get(message)),
      () => {},
    );
    this.#flowControl.account = settings.account;
    this.#flowControl.onAccepted = settings.onRoom;
    this.#sendTimer = new SendTimer(
      context.clock,
      options.sendTimeoutMs,
      () => this.#waiting[0]?.startedAtMs ?? Number.POSITIVE_INFINITY,
      () => this.#onTimeout(),
    );
    this.#recorder = new ProducerStatisticsRecorder(context.clock);
  }

  /** Connects to the active segments. */
  async open(signal?: AbortSignal): Promise<void> {
    const opened = this.#layout.active.map((segment) =>
      this.#start(segment).opened.catch((error: unknown) => (this.#isGone(error) ? undefined : Promise.reject(error))),
    );
    try {
      await untilAborted(signal, () => Promise.all(opened));
    } catch (error) {
      await this.stop(error);
      throw error;
    }
    this.#isOpening = false;
    this.#reportState();
    this.#watch.onChange = () => this.#switch();
    this.#watch.onFailed = this.#settings.onFailed;
    if (this.#layout !== this.#watch.layout) this.#switch();
  }

  get name(): string {
    return this.#name ?? "";
  }

  get lastSequenceId(): bigint {
    return this.#all.reduce(higherSequenceId, this.#lastSequenceId);
  }

  get isBlocked(): boolean {
    return this.#flowControl.waitingMessages > 0;
  }

  get needsScalableTransactions(): boolean {
    return !this.#watch.layout.isClassic;
  }

  statistics(): ProducerStatistics {
    this.#countReceipts();
    const partitions = new Map(this.#all.map((producer) => [producer.topic, producer.statistics()]));
    return { ...this.#recorder.snapshot(this.#flowControl), partitions };
  }

  restartStatistics(): void {
    this.#countReceipts();
    this.#recorder.restart();
    for (const producer of this.#all) producer.restartStatistics();
  }

  send<V>(
    message: ProducerMessage<V>,
    options: SendOptions | undefined,
    resolve: SendResolve,
    reject: SendReject,
  ): void {
    if (isSendObserved(message)) {
      const result = { resolve, reject };
      const observed = observeSend(this, message, result, this.#context);
      this.#send(observed, options, result.resolve, result.reject);
    } else this.#send(message, options, resolve, reject);
  }

  async settled(): Promise<void> {
    this.#flushes += 1;
    this.#sendBatches();
    await Promise.all(Array.from(this.#sends.values(), whenRemoved));
    this.#flushes -= 1;
  }

  async stop(error: unknown): Promise<void> {
    this.#stopped ??= { error };
    this.#sendTimer.stop();
    this.#switching?.resolve();
    for (const send of this.#sends.values()) {
      if (send.stage === "submitted" && send.mayBeStored) send.wasSent = true;
      this.#reject(send, error);
    }
    await Promise.all([this.#watch.close(), ...this.#all.map((producer) => producer.stop(error))]);
  }

  onEncryptionChanged(): void {
    for (const producer of this.#all) producer.onEncryptionChanged();
  }

  // Sending

  #send<V>(
    given: ProducerMessage<V>,
    options: SendOptions | undefined,
    resolve: SendResolve,
    reject: SendReject,
  ): void {
    const { signal, transaction, copy } = options ?? {};
    const result = { resolve, reject };
    let sent: Promise<MessageId> | undefined;
    let message: OutgoingMessage;
    try {
      if (this.#stopped !== undefined) throw this.#stopped.error;
      signal?.throwIfAborted();
      message = prepareMessage(given, this.#options, this.#context);
      if (message.replicateTo !== undefined && given.disableReplication !== true) {
        throw new InvalidMessageError("replicationClusters must be omitted on a scalable topic", this.#errorContext);
      }
      if (transaction !== undefined) {
        const work = workOf(transaction, "send options");
        if (work.stateError !== undefined) throw work.stateError;
        message.transaction = work;
        sent = promiseOf(result);
        work.track(sent);
        work.join(this, () => ({
          flush: () => void this.settled(),
          dropUnsent: (error) => this.#rejectWaiting(error, (send) => send.transaction === transaction),
        }));
      }
    } catch (error) {
      rejectEarly(error, options, result.reject);
      return;
    }
    if (copy === false) message.borrowPayload();
    // The message may be routed again later.
    message.copyPayload();
    const startedAtMs = this.#context.clock.monotonicNow();
    message.startedAtMs = startedAtMs;
    const { sequenceId, batchName } = message;
    const send: Send = { message, result, sent, transaction, sequenceId, batchName, startedAtMs, stage: "blocked" };
    message.resolve = (id) => this.#resolve(send, id);
    message.reject = (error, wasSent, identify) => {
      if (wasSent) send.wasSent = true;
      this.#onRejected(send, error, wasSent ? identify : undefined);
    };
    this.#sends.set(message, send);
    if (signal !== undefined) this.#rejectOnAbort(send, signal);
    // This queue watches each message too.
    const watchers = 1 + Number(signal !== undefined) + Number(transaction !== undefined);
    message.heapBytes += watchers * SEND_COST_BYTES.watcher;
    if (this.#flowControl.tryAcquire(message)) this.#dispatch(send);
    else if (this.#options.blockIfQueueFull && this.#flowControl.mayWait(message)) {
      this.#sendTimer.watch(startedAtMs);
      this.#flowControl.wait(message);
    } else this.#reject(send, this.#flowControl.fullError(this.#errorContext));
  }

  #dispatch(send: Send | undefined): void {
    if (send === undefined) return;
    if (this.#switching !== undefined) {
      this.#hold(send);
      return;
    }
    send.stage = "submitted";
    const { message } = send;
    const segment = this.#router.route(message, send.batchName, this.#layout);
    message.sequenceId = send.sequenceId;
    const producer = this.#producerOf(segment);
    send.segment = segment.topic;
    send.mayBeStored = producer.state === "ready";
    producer.submit(message, { transaction: send.transaction }, send.sent);
    if (this.#flushes > 0) this.#sendBatches();
  }

  #hold(send: Send): void {
    send.stage = "held";
    this.#sendTimer.watch(send.startedAtMs);
  }

  #onRejected(send: Send, error: unknown, identify: (() => string | undefined) | undefined): void {
    if (this.#stopped !== undefined || !this.#isGone(error)) {
      this.#reject(send, error);
      if (this.#queueError !== undefined) this.#failQueue(this.#queueError);
      return;
    }
    if (send.transaction !== undefined && send.mayBeStored === true) {
      // The broker disconnects the producers of a sealed segment without waiting for their receipts.
      const text =
        "the segment was sealed before the receipt, so a resend could put the message in its transaction twice";
      this.#reject(send, new NotConnectedError(text, { ...this.#errorContext, cause: error }));
      return;
    }
    // The sealed segment may have stored the message, and the next one's producer would give it another id.
    const id = identify?.();
    if (id !== undefined) storeIdentity(send.message, id, this.topic);
    this.#hold(send);
    if (this.#switching === undefined) this.#switch();
  }

  #resolve(send: Send, id: MessageId): void {
    if (!this.#remove(send)) return;
    this.#recorder.totals.msgsSent += 1;
    this.#recorder.totals.bytesSent += send.message.sizeBytes - MESSAGE_OVERHEAD_BYTES;
    this.#recorder.latency.record(this.#context.clock.monotonicNow() - send.startedAtMs, 1);
    send.result.resolve(id);
  }

  #reject(send: Send, error: unknown): void {
    if (!this.#remove(send)) return;
    if (send.stage !== "blocked") this.#recorder.totals.sendFailed += 1;
    send.result.reject(error, send.wasSent);
  }

  /** Returns false if the send has already settled. */
  #remove({ message, stage, removed }: Send): boolean {
    if (!this.#sends.delete(message)) return false;
    removed?.resolve();
    if (stage === "blocked") this.#flowControl.withdraw(message);
    // Deferred, because an unblocked message must not enter a producer that is still settling others.
    else queueMicrotask(() => this.#flowControl.release(1, message.sizeBytes));
    return true;
  }

  /** A message that a segment's producer has accepted may still be published, and so may one with a sequence id. */
  #rejectOnAbort(send: Send, signal: AbortSignal): void {
    const removed = whenRemoved(send);
    send.message.transaction?.track(removed);
    const forget = onAbort(signal, () => {
      if (send.stage === "submitted" || send.sequenceId !== undefined) send.result.reject(signal.reason, true);
      else this.#reject(send, signal.reason);
    });
    void removed.then(forget);
  }

  #onTimeout(): void {
    const awaited =
      this.#waiting[0]?.stage === "held" ? "a segment that accepts messages" : "room in the producer queue";
    const text = `timed out after ${this.#options.sendTimeoutMs} ms waiting for ${awaited}`;
    this.#failQueue(new TimeoutError(text, this.#errorContext));
  }

  /** A waiting message could otherwise be stored behind the failed ones. */
  #failQueue(error: PulsarError): void {
    this.#queueError = undefined;
    this.#settings.onQueueFailed(error);
    this.#rejectWaiting(error);
  }

  #rejectWaiting(error: PulsarError, condition: (send: Send) => boolean = () => true): void {
    for (const send of this.#waiting.filter(condition)) this.#reject(send, error);
  }

  /** Deferred, so that messages that are released together still share batches. */
  #sendBatches(): void {
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    queueMicrotask(() => {
      this.#isFlushDue = false;
      for (const producer of this.#all) void producer.settled();
    });
  }

  // Segments

  /** Starts holding messages, or tells the switch in progress that the layout has changed. */
  #switch(): void {
    if (this.#switching !== undefined) {
      this.#switching.resolve();
      return;
    }
    this.#switching = new Deferred();
    void this.#finishSwitch(this.#switching);
  }

  async #finishSwitch(changed: Deferred<void>): Promise<void> {
    const { clock } = this.#context;
    // The broker seals a segment before it publishes the layout.
    if (this.#layout !== this.#watch.layout) changed.resolve();
    if (!(await resolvesWithin(changed.promise, LAYOUT_WAIT_MS, clock, true))) this.#watch.refresh().catch(() => {});
    while (this.#layout !== this.#watch.layout) {
      const { layout } = this.#watch;
      const isActive = (producer: PartitionProducer<T>): boolean =>
        layout.active.some(({ topic }) => topic === producer.topic);
      const sealed = this.#all.filter((producer) => !isActive(producer));
      await Promise.all(sealed.map((producer) => producer.settled()));
      for (const producer of sealed) this.#retire(producer);
      this.#layout = layout;
      this.#sealed.clear();
    }
    this.#switching = undefined;
    if (this.#stopped !== undefined) return;
    // Connected now, so that an exclusive producer keeps the topic and the initial subscription exists.
    for (const segment of this.#layout.active) this.#producerOf(segment);
    for (const send of this.#sends.values()) if (send.stage === "held") this.#dispatch(send);
  }

  #producerOf(segment: Segment): PartitionProducer<T> {
    const producer = this.#producers.get(segment.topic);
    return producer === undefined || producer.isStopped ? this.#start(segment).producer : producer;
  }

  /** Starts connecting to a segment. Its producer holds messages until then, and rejects them if that fails. */
  #start(segment: Segment): { readonly producer: PartitionProducer<T>; readonly opened: Promise<void> } {
    const given = this.#options;
    const options: ResolvedProducerOptions<T> = {
      ...given,
      ...(segment.isLegacy
        ? { properties: { ...given.properties, ...FOLLOWS_MIGRATION } }
        : // Any batcher makes the producer group by the `batchName` that the router sets.
          { batcher: () => "" }),
      topic: segment.topic,
      maxPendingMessages: 0,
      // Fencing again on a later segment would take the topic back from a producer that has fenced this one.
      accessMode: given.accessMode === "Shared" || this.#isOpening ? given.accessMode : "Exclusive",
    };
    const context = { ...this.#context, memoryLimiter: new Limiter(0) };
    const onState = (state: string, error?: PulsarError): void => {
      if (state === "ready") {
        this.#name ??= producer.name;
        for (const send of this.#sends.values()) if (send.segment === segment.topic) send.mayBeStored = true;
      }
      this.#reportState(error);
    };
    const onFailed = (error: PulsarError): void => {
      this.#retire(producer);
      if (this.#isGone(error)) this.#reportState(error);
      else this.#settings.onFailed(error);
    };
    const onQueueFailed = (error: PulsarError): void => {
      this.#queueError = error;
      this.#settings.onQueueFailed(error);
    };
    const settings = { ...this.#settings, options, context, account: undefined, onState, onQueueFailed, onFailed };
    const producer = new PartitionProducer(settings, segment.id);
    this.#producers.set(segment.topic, producer);
    const opened = producer.open();
    opened.catch((error: unknown) => {
      this.#retire(producer);
      if (!this.#isGone(error) && hasCode(error, "PRODUCER_FENCED")) this.#settings.onFailed(error);
    });
    return { producer, opened };
  }

  /** Whether an error means that its segment is sealed, deleted or not created yet. */
  #isGone(error: unknown): boolean {
    if (hasCode(error, "TOPIC_TERMINATED")) this.#sealed.add(error.topic);
    // A sealed segment keeps the exclusive access of a producer that it has refused, and then fences the next attempt.
    const isSealed = ({ topic }: PulsarError): boolean =>
      this.#sealed.has(topic) || !this.#watch.layout.active.some((segment) => segment.topic === topic);
    if (hasCode(error, "PRODUCER_FENCED")) return isSealed(error);
    return hasCode(error, "TOPIC_TERMINATED") || hasCode(error, "TOPIC_NOT_FOUND");
  }

  #retire(producer: PartitionProducer<T>): void {
    if (this.#producers.get(producer.topic) !== producer) return;
    this.#producers.delete(producer.topic);
    this.#receipts += producer.recorder.totals.acksReceived;
    this.#lastSequenceId = higherSequenceId(this.#lastSequenceId, producer);
    void producer.close();
  }

  #countReceipts(): void {
    const { totals } = this.#recorder;
    totals.acksReceived = this.#all.reduce((sum, { recorder }) => sum + recorder.totals.acksReceived, this.#receipts);
  }

  #reportState(error?: PulsarError): void {
    const isReconnecting = this.#all.some(({ state }) => state === "reconnecting");
    this.#settings.onState(isReconnecting ? "reconnecting" : "ready", error);
  }

  /** The messages that no segment's producer has, oldest first. */
  get #waiting(): Send[] {
    return [...this.#sends.values()].filter(({ stage }) => stage !== "submitted");
  }

  get #all(): PartitionProducer<T>[] {
    return [...this.#producers.values()];
  }

  get #errorContext(): { readonly topic: string; readonly producerName: string } {
    return { topic: this.topic, producerName: this.name };
  }
}

function whenRemoved(send: Send): Promise<void> {
  send.removed ??= new Deferred();
  return send.removed.promise;
}

function higherSequenceId(id: bigint, { lastSequenceId }: SendTarget): bigint {
  return lastSequenceId > id ? lastSequenceId : id;
}
