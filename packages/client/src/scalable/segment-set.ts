import {
  anySignal,
  Backoff,
  Deferred,
  deadLetterTopicOf,
  isSegment,
  reasonOf,
  waitFor,
} from "@pulsewire/protocol/internal";
import type { ConsumerContext } from "../consumer/consumer-context.ts";
import type { TopicAttachments } from "../consumer/multi-topics/topic-attachments.ts";
import type { ResolvedConsumerOptions } from "../consumer/options/resolve-consumer-options.ts";
import type { PartitionConsumerOptions } from "../consumer/partition-context.ts";
import type { StickyHashRange } from "../consumer/subscription/key-shared-policy.ts";
import { AlreadyClosedError, PulsarError, TimeoutError, UnknownServerError } from "../errors.ts";
import { retry } from "../session/retry.ts";
import { isFinal } from "../session/retry-policy.ts";
import { FOLLOWS_MIGRATION } from "../topics/layout.ts";
import type { LayoutWatch } from "../topics/layout-watch.ts";
import { hasCode } from "../util/has-code.ts";
import { sleep } from "../util/sleep.ts";
import { createCursors, createLaterCursors } from "./cursors.ts";
import { Registration } from "./registration.ts";
import { SegmentConsumer } from "./segment-consumer.ts";

/** Positions a reader on each segment. @param isLater whether the segment is newer than the reader */
export interface SegmentStart<T> {
  settings(segment: SegmentName, isLater: boolean): Pick<PartitionConsumerOptions<T>, "start" | "autoAcknowledge">;
  open(consumer: SegmentConsumer<T>, signal: AbortSignal | undefined, isLater: boolean): Promise<void>;
}

export interface SegmentSetOptions<T> {
  readonly options: ResolvedConsumerOptions<T>;
  readonly context: ConsumerContext;
  readonly attachments: TopicAttachments<T>;
  /** Closed with the set. */
  readonly watch: LayoutWatch;
  /** Set for a reader. */
  readonly start: SegmentStart<T> | undefined;
  readonly onAssignment: () => void;
  /** Called with each segment's consumer before it is closed, unless the whole set is closing. */
  readonly onRemoved: (consumer: SegmentConsumer<T>) => void;
}

export interface SegmentName {
  readonly id: number;
  readonly topic: string;
}

/** A segment to consume, and how to attach to it. */
interface Target extends SegmentName {
  readonly subscriptionType: ResolvedConsumerOptions<unknown>["subscriptionType"];
  /** Set if the segment is shared with other consumers. */
  readonly buckets?: readonly StickyHashRange[];
}

interface Slot<T> {
  readonly target: Target;
  /** Aborted once the segment is no longer wanted in this mode. */
  readonly stop: AbortController;
  /** Resolves once the segment is attached, awaits another consumer's release, or is no longer wanted. */
  readonly settled: Deferred<void>;
  consumer: SegmentConsumer<T> | undefined;
}

/** All consumers of a Shared subscription register under this name, because the controller scales by their number. */
export const QUEUE_MEMBER = "shared-subscription";

/**
 * Keeps a consumer attached to the right segments of one scalable topic:
 *
 * - Shared: all segments at once.
 * - Durable and ordered: those that the controller assigns, which waits for parents to be drained.
 * - Readers, non-durable consumers and topics that are not migrated yet: all segments, each held until its ancestors are
 *   drained.
 */
export class SegmentSet<T> {
  readonly topic: string;
  readonly #settings: SegmentSetOptions<T>;
  readonly #watch: LayoutWatch;
  readonly #isQueue: boolean;
  /** By segment name. */
  readonly #slots: Map<string, Slot<T>> = new Map();
  readonly #tasks: Set<Promise<void>> = new Set();
  /** Segments that start at the initial position. All others are newer than the subscription. */
  readonly #initial: Set<string> = new Set();
  readonly #ended: AbortController = new AbortController();
  #registration: Registration | undefined;
  /** Segments up to this id have a cursor. */
  #lastPreparedId = -1;
  #isOpen = false;
  #hasStarted = false;
  #closing: Promise<void> | undefined;

  /** @param isQueue whether to attach as a Shared consumer, whatever the subscription type */
  constructor(settings: SegmentSetOptions<T>, isQueue: boolean) {
    this.topic = settings.watch.topic;
    this.#settings = settings;
    this.#watch = settings.watch;
    this.#isQueue = isQueue;
    this.#watch.onFailed = (error) => this.#fail(error);
  }

  /** Call once. The caller must close the set if it rejects. */
  async open(callSignal: AbortSignal): Promise<void> {
    const { options, context, attachments } = this.#settings;
    const signal = anySignal(callSignal, this.#ended.signal);
    const { layout } = this.#watch;
    attachments.registerSegmented(this.topic);
    if (this.#usesController) {
      await createCursors(
        layout,
        this.#isQueue ? { ...options, subscriptionType: "Shared" } : options,
        context,
        signal,
      );
      this.#lastPreparedId = layout.segments.at(-1)?.id ?? -1;
      if (!this.#isQueue) await this.#register(options.consumerName).open(signal);
    } else for (const { topic } of layout.segments) this.#initial.add(topic);
    this.#watch.onChange = () => this.#onLayout();
    if (layout === this.#watch.layout) this.#reconcile();
    else this.#onLayout();
    await this.#settled(signal);
    this.#isOpen = true;
  }

  /**
   * Call once all of the consumer's topics are open. A queue only registers now, because its registration can outlive
   * it, and would take segments from a stream group if the broker had refused the consumer.
   */
  start(): void {
    this.#hasStarted = true;
    if (this.#usesController && this.#isQueue) this.#registerQueue();
  }

  /** False while this consumer's assignment is empty. Without an assignment, the attached segments decide. */
  get isActive(): boolean {
    const assigned = this.#registration?.segments;
    if (this.isAssigned && assigned !== undefined) return assigned.length > 0;
    return this.consumers().some(({ isActive }) => isActive);
  }

  get isClassic(): boolean {
    return this.#watch.layout.isClassic;
  }

  /** Whether the controller decides which segments this consumer reads. */
  get isAssigned(): boolean {
    return this.#usesController && !this.#isQueue;
  }

  consumers(): SegmentConsumer<T>[] {
    return [...this.#slots.values()].flatMap(({ consumer }) => consumer ?? []);
  }

  /** Fetches the layout and resolves once its segments are attached. */
  async refresh(signal: AbortSignal | undefined): Promise<void> {
    await this.#watch.refresh();
    await this.#settled(signal);
  }

  /** Closes the segments' consumers, then leaves the group so that their next owner finds them free. Never rejects. */
  close(): Promise<void> {
    this.#ended.abort(new AlreadyClosedError("the consumer is closed", { topic: this.topic }));
    this.#closing ??= Promise.all(this.#tasks).then(async () => {
      // Leaving would unregister the other consumers of a queue too, and expose sealed segments to deletion.
      const stays = this.#isQueue && this.#watch.layout.segments.some(({ isSealed }) => isSealed);
      await Promise.all([stays ? this.#registration?.abandon() : this.#registration?.close(), this.#watch.close()]);
    });
    return this.#closing;
  }

  get #usesController(): boolean {
    return this.#settings.options.subscriptionMode === "Durable" && !this.#watch.layout.isClassic;
  }

  async #settled(signal: AbortSignal | undefined): Promise<void> {
    const { clock, operationTimeoutMs: timeoutMs } = this.#settings.context;
    const onTimeout = (): PulsarError =>
      new TimeoutError(`timed out after ${timeoutMs} ms waiting for the segments to attach`, { topic: this.topic });
    const all = Promise.all(Array.from(this.#slots.values(), ({ settled }) => settled.promise));
    await waitFor(all, { clock, timeoutMs, signal, onTimeout });
    this.#ended.signal.throwIfAborted();
  }

  // The controller

  #register(name: string): Registration {
    const { context, options, onAssignment } = this.#settings;
    const registration = new Registration(this.#watch, context, options.subscription, name);
    this.#registration = registration;
    if (this.#isQueue) return registration;
    registration.onFailed = (error) => this.#fail(error);
    registration.onChange = () => {
      this.#reconcile();
      onAssignment();
    };
    return registration;
  }

  /** A queue needs no assignment, but the controller deletes sealed segments whose backlog it does not know about. */
  #registerQueue(): void {
    if (!this.#hasStarted || this.#ended.signal.aborted) return;
    const registration = this.#register(QUEUE_MEMBER);
    registration.open().catch((error: unknown) => {
      if (this.#ended.signal.aborted) return;
      this.#registration = undefined;
      const text = "failed to register the subscription, so sealed segments may be deleted before they are read";
      this.#settings.context.logger.warn(text, { topic: this.topic, error: reasonOf(error) });
    });
  }

  #onLayout(): void {
    if (this.#ended.signal.aborted) return;
    if (this.#usesController && this.#isQueue) {
      // Another consumer may have ended the shared registration while no segment was sealed.
      if (this.#registration === undefined) this.#registerQueue();
      else this.#registration.refresh().catch(() => {});
    } else if (this.#usesController) this.#track(this.#prepareAssignments());
    this.#reconcile();
  }

  /**
   * A segment without a cursor does not retain its messages until it is assigned. The controller creates none in a
   * migration, or in a split that began before this consumer registered.
   */
  async #prepareAssignments(): Promise<void> {
    const { options, context } = this.#settings;
    const { signal } = this.#ended;
    const { active } = this.#watch.layout;
    const added = active.filter(({ id }) => id > this.#lastPreparedId);
    this.#lastPreparedId = Math.max(...active.map(({ id }) => id));
    const prepared = createLaterCursors(added, options, context, signal).catch((error: unknown) => {
      if (!signal.aborted)
        context.logger.warn("failed to create a cursor", { topic: this.topic, error: reasonOf(error) });
    });
    // The topic has just been migrated. Like a reconnect, this outlasts an outage.
    if (this.#registration === undefined) {
      const register = (): Promise<void> => this.#register(options.consumerName).open(signal);
      await retry(register, { ...context, timeoutMs: Number.POSITIVE_INFINITY, signal });
    }
    await prepared;
  }

  // Segments

  #targets(): Target[] {
    const { subscriptionType } = this.#settings.options;
    if (!this.isAssigned) {
      const type = this.#isQueue ? "Shared" : subscriptionType;
      return this.#watch.layout.segments.map(({ id, topic }) => ({ id, topic, subscriptionType: type }));
    }
    return (this.#registration?.segments ?? []).map(({ segmentId, segmentTopic: topic, bucketRanges = [] }) => {
      const id = Number(segmentId);
      if (bucketRanges.length === 0) return { id, topic, subscriptionType: "Exclusive" };
      return { id, topic, subscriptionType: "Key_Shared", buckets: bucketRanges };
    });
  }

  /** Starts and stops slots. A slot that must change its mode ends first, and then calls this again. */
  #reconcile(): void {
    if (this.#ended.signal.aborted) return;
    // After a migration, the partitions stay attached until the first assignment. Reattaching can repeat part of a batch.
    if (this.isAssigned && this.#registration?.segments === undefined) return;
    const targets = new Map(this.#targets().map((target) => [target.topic, target]));
    for (const [topic, { target, stop, consumer }] of this.#slots) {
      if (targets.get(topic)?.subscriptionType === target.subscriptionType) continue;
      stop.abort();
      // At once, because the next frame may already carry an event for it.
      void consumer?.release();
    }
    for (const [topic, target] of targets) {
      if (this.#slots.has(topic)) continue;
      const slot: Slot<T> = { target, stop: new AbortController(), settled: new Deferred(), consumer: undefined };
      this.#slots.set(topic, slot);
      this.#track(this.#run(slot));
    }
    this.#startDeliveries();
  }

  #startDeliveries(): void {
    const { layout } = this.#watch;
    const consumerOf = ({ topic }: SegmentName): SegmentConsumer<T> | undefined => this.#slots.get(topic)?.consumer;
    const ordersSegments = !this.#isQueue && !this.isAssigned;
    for (const segment of layout.segments.filter(({ isSealed }) => isSealed && !this.#isQueue)) {
      consumerOf(segment)?.onSealed();
      consumerOf(segment)?.awaitDrained();
    }
    const waiting = ordersSegments ? [...layout.descendantsOf((each) => consumerOf(each)?.isDrained !== true)] : [];
    const held = new Set(waiting.map(consumerOf));
    for (const consumer of this.consumers()) if (!held.has(consumer)) consumer.startDelivery();
  }

  #track(task: Promise<void>): void {
    const tracked = task.catch((error: unknown) => this.#fail(error)).finally(() => this.#tasks.delete(tracked));
    this.#tasks.add(tracked);
  }

  /** Keeps a segment attached until its slot stops. */
  async #run(slot: Slot<T>): Promise<void> {
    const { backoff, random, clock } = this.#settings.context;
    const signal = anySignal(slot.stop.signal, this.#ended.signal);
    const delays = new Backoff(backoff, random);
    try {
      while (!signal.aborted) {
        try {
          await this.#consume(slot, signal);
        } catch (error) {
          if (signal.aborted) break;
          if (!this.#canRetry(error, slot)) throw error;
          await sleep(delays.next(backoff.unreachableMaxMs), clock, signal).catch(() => {});
        }
      }
    } catch (error) {
      // Before the slot settles, so that open() rejects with this error.
      this.#fail(error);
    }
    slot.settled.resolve();
    if (this.#ended.signal.aborted) return;
    this.#slots.delete(slot.target.topic);
    this.#reconcile();
  }

  #canRetry(error: unknown, slot: Slot<T>): boolean {
    // The segment is still being created, or it was deleted and the next layout drops it.
    if (hasCode(error, "TOPIC_NOT_FOUND")) {
      this.#watch.refresh().catch(() => {});
      return true;
    }
    // Its previous owner is still finishing its messages.
    if (this.#usesController && (hasCode(error, "CONSUMER_BUSY") || hasCode(error, "CONSUMER_ASSIGN"))) {
      if (this.isAssigned) slot.settled.resolve();
      return this.isAssigned || this.#isOpen;
    }
    return this.#isOpen && !isFinal(error, false);
  }

  /** Attaches to a segment and delivers from it until the signal aborts. */
  async #consume(slot: Slot<T>, signal: AbortSignal): Promise<void> {
    const { attachments, context, onRemoved } = this.#settings;
    const ended = new Deferred<void>().ignoreRejection();
    const consumer = await this.#attach(slot.target, signal, (error) => {
      if (hasCode(error, "TOPIC_NOT_FOUND")) ended.reject(error);
      else this.#fail(error);
    });
    slot.consumer = consumer;
    slot.settled.resolve();
    this.#startDeliveries();
    const { clock, operationTimeoutMs: timeoutMs } = context;
    const onTimeout = (): PulsarError => new TimeoutError(`timed out after ${timeoutMs} ms`);
    try {
      await waitFor(ended.promise, { clock, signal, onTimeout });
    } catch (error) {
      if (!signal.aborted) throw error;
      // Closing too early only causes redeliveries, so an application that never acknowledges cannot block the group.
      await waitFor(consumer.release(), { clock, timeoutMs, signal: this.#ended.signal, onTimeout }).catch(() => {});
    } finally {
      if (!this.#ended.signal.aborted) {
        slot.consumer = undefined;
        attachments.removeSegment(consumer);
        onRemoved(consumer);
      }
      await consumer.close();
    }
  }

  async #attach(
    target: Target,
    signal: AbortSignal,
    onFailed: (error: PulsarError) => void,
  ): Promise<SegmentConsumer<T>> {
    const { attachments, start, options } = this.#settings;
    const isLater = !this.#initial.has(target.topic);
    const group = options.subscriptionType === "Shared" || start !== undefined ? undefined : () => this.consumers();
    // Set by `create`, which runs before `open`.
    let consumer!: SegmentConsumer<T>;
    const partition = { topic: target.topic, partitionIndex: target.id };
    await attachments.addSegment(
      { topic: this.topic, partitions: [partition], count: Math.max(1, this.#targets().length) },
      signal,
      {
        create: (parts) => {
          const own = this.#optionsOf(target, parts.options, isLater);
          const settings = { ...parts, ...start?.settings(target, isLater), options: own };
          consumer = new SegmentConsumer(settings, group, () => this.#startDeliveries());
          consumer.on("stateChange", ({ state, error }) => {
            if (state !== "failed" || error === undefined) return;
            // Removed first, so that `attachments` does not fail the topic for a segment that was deleted.
            attachments.removeSegment(consumer);
            onFailed(error);
          });
          return consumer;
        },
        open: (_, own) => start?.open(consumer, own, isLater) ?? consumer.open(own),
      },
    );
    return consumer;
  }

  #optionsOf(target: Target, options: ResolvedConsumerOptions<T>, isLater: boolean): ResolvedConsumerOptions<T> {
    const { deadLetterPolicy: policy, subscription, properties } = options;
    const { subscriptionType, buckets } = target;
    return {
      ...options,
      subscriptionType,
      keySharedPolicy: buckets && { mode: "Sticky", ranges: buckets },
      entryBucketDispatch: buckets && true,
      subscriptionInitialPosition: isLater ? "Earliest" : options.subscriptionInitialPosition,
      // The partitions of a classic topic may not exist yet. A deleted segment must stay deleted.
      forceTopicCreation: this.isClassic,
      properties: isSegment(target.topic) ? properties : { ...properties, ...FOLLOWS_MIGRATION },
      deadLetterPolicy: policy && {
        ...policy,
        deadLetterTopic: policy.deadLetterTopic ?? deadLetterTopicOf(this.topic, subscription),
      },
    };
  }

  #fail(cause: unknown): void {
    if (this.#ended.signal.aborted) return;
    const { topic } = this;
    const error = PulsarError.isPulsarError(cause)
      ? cause
      : new UnknownServerError(`failed to subscribe: ${reasonOf(cause)}`, { topic, cause });
    // open() rejects with the original, which may come from the application's start function.
    this.#ended.abort(cause);
    void this.close();
    if (this.#isOpen) this.#settings.attachments.failTopic(topic, error);
  }
}
