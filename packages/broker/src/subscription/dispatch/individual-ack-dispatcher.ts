import { comparePositions, type Position } from "../../position/position.ts";
import type { Entry } from "../../storage/entry.ts";
import type { Consumer } from "../consumer/consumer.ts";
import { EntryRanges } from "../cursor/entry-ranges.ts";
import { PositionMap } from "../cursor/position-map.ts";
import { checkConsumerLimit } from "./consumer-limit.ts";
import { DelayedEntries } from "./delayed-entries.ts";
import { type DispatchHost, isDeliverable, isHeldByTransactions } from "./dispatch-source.ts";
import type { Dispatcher } from "./dispatcher.ts";
import { ackSetToSend, messagesLeft } from "./entry-messages.ts";
import { runOncePerTick } from "./run-once-per-tick.ts";
import { SkippedDelays } from "./skipped-delays.ts";

/** A pending ack is packed as `messages * HASHES + sticky key hash`. */
const HASHES = 65_536;

/**
 * Base class for Shared and Key_Shared. A delivered entry stays pending on its consumer until the consumer acknowledges
 * it, requests redelivery or disconnects. Redeliveries wait in the replay set and delayed entries in a heap. Subclasses
 * choose the consumer.
 */
export abstract class IndividualAckDispatcher implements Dispatcher {
  abstract readonly type: "Shared" | "Key_Shared";
  readonly consumers: Consumer[] = [];
  readonly activeConsumer = undefined;
  readonly schedule: () => void;
  protected readonly host: DispatchHost;
  protected readonly replay: EntryRanges = new EntryRanges();
  readonly #redeliveryCounts = new PositionMap<number>();
  readonly #delayed: DelayedEntries;
  readonly #skipped: SkippedDelays;
  readonly #awaitingWritable = new Set<Consumer>();
  #unackedMessages = 0;
  #isBlocked = false;
  #isClosed = false;
  #maxUnackedPerConsumer = 0;
  #maxUnacked = 0;
  #isDelayActive = true;

  constructor(host: DispatchHost) {
    this.host = host;
    this.#skipped = new SkippedDelays(
      host,
      () => this.consumers,
      (consumer) => this.#pendingEntries(consumer),
    );
    this.#delayed = new DelayedEntries(host.core.clock, () => {
      this.#delayed.takeDue((ledgerId, entryId) => this.addReplay(ledgerId, entryId, undefined));
      this.schedule();
    });
    this.schedule = runOncePerTick(() => this.#run(), host.core);
  }

  get unackedMessages(): number {
    return this.#unackedMessages;
  }

  get isBlockedOnUnacked(): boolean {
    return this.#isBlocked;
  }

  get delayedEntries(): number {
    return this.#delayed.size;
  }

  get replayEntries(): number {
    return this.replay.size;
  }

  get drainingHashes(): number {
    return 0;
  }

  protected get isClosed(): boolean {
    return this.#isClosed;
  }

  async addConsumer(consumer: Consumer): Promise<void> {
    checkConsumerLimit(this.host, this.consumers.length);
    this.consumers.push(consumer);
    this.onConsumersChanged();
    this.schedule();
  }

  removeConsumer(consumer: Consumer): void {
    const at = this.consumers.indexOf(consumer);
    if (at < 0) return;
    this.consumers.splice(at, 1);
    this.#awaitingWritable.delete(consumer);
    if (this.consumers.length === 0) this.#resetDeliveryState();
    else this.#replayAll(consumer, false);
    this.onConsumersChanged();
  }

  removeAll(): Consumer[] {
    const removed = this.consumers.splice(0);
    for (const consumer of removed) this.#releaseAll(consumer);
    this.#resetDeliveryState();
    this.onConsumersChanged();
    return removed;
  }

  skipDelays(): void {
    this.#delayed.takeDue((ledgerId, entryId) => {
      this.#skipped.add(ledgerId, entryId);
      this.addReplay(ledgerId, entryId, undefined);
      this.schedule();
    }, Number.POSITIVE_INFINITY);
    this.#skipped.releaseHeld();
  }

  #pendingEntries(consumer: Consumer): Entry[] {
    const entries: Entry[] = [];
    consumer.pendingAcks.forEach((_, ledgerId, entryId) => {
      const entry = this.readReplayed({ ledgerId, entryId });
      if (entry !== undefined) entries.push(entry);
    });
    return entries;
  }

  onFlow(_consumer: Consumer): void {
    this.onAvailable();
    this.schedule();
  }

  onAcknowledged(
    consumer: Consumer | undefined,
    ledgerId: number,
    entryId: number,
    messages: number,
    isDone: boolean,
  ): void {
    const owner = this.#ownerOf(consumer, ledgerId, entryId);
    if (isDone) {
      if (this.#redeliveryCounts.size > 0) this.#redeliveryCounts.delete(ledgerId, entryId);
      if (this.replay.size > 0) this.removeReplay(ledgerId, entryId);
    }
    if (owner === undefined) return;
    const pending = owner.pendingAcks.get(ledgerId, entryId) as number;
    const left = Math.floor(pending / HASHES);
    const acked = isDone ? left : Math.min(messages, left);
    if (isDone) {
      owner.pendingAcks.delete(ledgerId, entryId);
      this.onPendingRemoved(owner, pending % HASHES);
    } else owner.pendingAcks.set(ledgerId, entryId, pending - acked * HASHES);
    this.#countAcknowledged(owner, acked);
  }

  onMarkDeleteJump(markDelete: Position): void {
    for (const consumer of this.consumers) {
      consumer.pendingAcks.deleteUpTo(markDelete, (pending) => {
        this.onPendingRemoved(consumer, pending % HASHES);
        this.#countAcknowledged(consumer, Math.floor(pending / HASHES));
      });
    }
    this.#redeliveryCounts.deleteUpTo(markDelete);
    for (;;) {
      const first = this.replay.firstFrom(-1, 0);
      if (first === undefined || comparePositions(first, markDelete) > 0) break;
      this.removeReplay(first.ledgerId, first.entryId);
    }
    this.schedule();
  }

  redeliverAll(consumer: Consumer): void {
    this.#replayAll(consumer, true);
  }

  redeliver(consumer: Consumer, positions: readonly Position[]): void {
    for (const { ledgerId, entryId } of positions) {
      const pending = consumer.pendingAcks.get(ledgerId, entryId);
      if (pending === undefined) continue;
      consumer.pendingAcks.delete(ledgerId, entryId);
      this.#countRedelivery(ledgerId, entryId);
      this.addReplay(ledgerId, entryId, pending % HASHES);
      this.onPendingRemoved(consumer, pending % HASHES);
      this.#countAcknowledged(consumer, Math.floor(pending / HASHES));
    }
    this.schedule();
  }

  release(positions: readonly Position[]): void {
    for (const position of positions) {
      const { ledgerId, entryId } = position;
      // Entries that have not been read yet are dispatched normally.
      if (comparePositions(position, this.host.cursor.readPosition) >= 0) continue;
      const owner = this.#ownerOf(undefined, ledgerId, entryId);
      if (owner !== undefined) this.redeliver(owner, [position]);
      else {
        this.#countRedelivery(ledgerId, entryId);
        this.addReplay(ledgerId, entryId, undefined);
      }
    }
    this.schedule();
  }

  keyHashRanges(_consumer: Consumer): readonly (readonly [number, number])[] | undefined {
    return undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.#skipped.clear();
    this.#delayed.clear();
    this.#awaitingWritable.clear();
  }

  /** Sends as much as possible. Called after refreshing the limits, and only if the subscription is not blocked. */
  protected abstract dispatch(nowMs: number): void;

  /** Called when a consumer may be able to receive again. */
  protected onAvailable(): void {}

  protected onConsumersChanged(): void {}

  /** Called when an entry with this hash is no longer pending on the consumer. */
  protected onPendingRemoved(_consumer: Consumer, _hash: number): void {}

  /** Queues an entry for delivery. The hash is undefined if it has not been computed yet. */
  protected addReplay(ledgerId: number, entryId: number, _hash: number | undefined): void {
    this.replay.add(ledgerId, entryId);
  }

  protected removeReplay(ledgerId: number, entryId: number): void {
    this.replay.remove(ledgerId, entryId);
  }

  /** Reads an entry in the replay set. Returns undefined if it is no longer deliverable. */
  protected readReplayed(position: Position): Entry | undefined {
    const { cursor, topic } = this.host;
    if (cursor.isConsumed(position.ledgerId, position.entryId)) return undefined;
    if (isHeldByTransactions(this.host, position)) return undefined;
    const entry = topic.ledger.read(position);
    return entry !== undefined && isDeliverable(this.host, entry) ? entry : undefined;
  }

  /** Defers an entry that is not due yet and returns true. */
  protected deferIfDelayed(entry: Entry, nowMs: number): boolean {
    const { deliverAtTime } = entry.metadata;
    if (deliverAtTime === undefined || deliverAtTime <= nowMs || !this.#isDelayActive) return false;
    if (this.#skipped.has(entry.position)) return false;
    this.#delayed.add(Number(deliverAtTime), entry.position.ledgerId, entry.position.entryId);
    return true;
  }

  /** Sends an entry and tracks it as pending on the consumer. */
  protected deliver(consumer: Consumer, entry: Entry, hash: number, nowMs: number): void {
    const { ledgerId, entryId } = entry.position;
    const ackSet = ackSetToSend(this.host, entry);
    const messages = messagesLeft(entry, ackSet);
    consumer.pendingAcks.set(ledgerId, entryId, messages * HASHES + hash);
    consumer.unackedMessages += messages;
    this.#unackedMessages += messages;
    const redeliveries = this.#redeliveryCounts.get(ledgerId, entryId) ?? 0;
    consumer.send(this.#skipped.toSend(entry, nowMs), messages, ackSet?.toWords(), redeliveries, nowMs);
    const perConsumer = this.#maxUnackedPerConsumer;
    if (perConsumer > 0 && consumer.unackedMessages >= perConsumer) consumer.isBlocked = true;
    if (this.#maxUnacked > 0 && this.#unackedMessages >= this.#maxUnacked) this.#isBlocked = true;
  }

  /** Dispatches again once the socket is writable. */
  protected awaitWritable(consumer: Consumer): void {
    if (consumer.permits <= 0 || consumer.connection.isWritable || !consumer.connection.isOpen) return;
    if (this.#awaitingWritable.has(consumer)) return;
    this.#awaitingWritable.add(consumer);
    consumer.connection.onceWritable(() => {
      if (!this.#awaitingWritable.delete(consumer)) return;
      this.onAvailable();
      this.schedule();
    });
  }

  #run(): void {
    if (this.#isClosed || this.consumers.length === 0) return;
    const { core, topic } = this.host;
    const policies = core.catalog.policiesOf(topic.name);
    this.#maxUnackedPerConsumer = policies.maxUnackedMessagesPerConsumer ?? core.config.maxUnackedMessagesPerConsumer;
    this.#maxUnacked = policies.maxUnackedMessagesPerSubscription ?? core.config.maxUnackedMessagesPerSubscription;
    this.#isDelayActive = policies.delayedDelivery?.active ?? true;
    if (!this.#isBlocked) this.dispatch(core.clock.now());
    this.host.checkEndOfTopic();
  }

  #ownerOf(consumer: Consumer | undefined, ledgerId: number, entryId: number): Consumer | undefined {
    if (consumer?.pendingAcks.has(ledgerId, entryId) === true) return consumer;
    for (const other of this.consumers) if (other.pendingAcks.has(ledgerId, entryId)) return other;
    return undefined;
  }

  #countRedelivery(ledgerId: number, entryId: number): void {
    this.#redeliveryCounts.set(ledgerId, entryId, (this.#redeliveryCounts.get(ledgerId, entryId) ?? 0) + 1);
  }

  #countAcknowledged(consumer: Consumer, messages: number): void {
    consumer.unackedMessages -= messages;
    this.#unackedMessages -= messages;
    if (consumer.isBlocked && consumer.unackedMessages <= this.#maxUnackedPerConsumer / 2) {
      consumer.isBlocked = false;
      this.onAvailable();
      this.schedule();
    }
    if (this.#isBlocked && this.#unackedMessages <= this.#maxUnacked / 2) {
      this.#isBlocked = false;
      this.onAvailable();
      this.schedule();
    }
  }

  /** Requeues a consumer's pending entries. A disconnect does not increment their redelivery count. */
  #replayAll(consumer: Consumer, counts: boolean): void {
    consumer.pendingAcks.forEach((pending, ledgerId, entryId) => {
      if (counts) this.#countRedelivery(ledgerId, entryId);
      this.addReplay(ledgerId, entryId, pending % HASHES);
    });
    this.#releaseAll(consumer);
    this.schedule();
  }

  /** Clears a consumer's pending entries. */
  #releaseAll(consumer: Consumer): void {
    const { pendingAcks } = consumer;
    if (pendingAcks.size === 0) return;
    pendingAcks.forEach((pending) => {
      this.onPendingRemoved(consumer, pending % HASHES);
    });
    pendingAcks.clear();
    this.#countAcknowledged(consumer, consumer.unackedMessages);
  }

  /** Clears redelivery state after the last consumer leaves. The next one receives the backlog as new messages. */
  #resetDeliveryState(): void {
    for (;;) {
      const first = this.replay.firstFrom(-1, 0);
      if (first === undefined) break;
      this.removeReplay(first.ledgerId, first.entryId);
    }
    this.#redeliveryCounts.clear();
    this.#skipped.clear();
    this.#delayed.clear();
    this.#unackedMessages = 0;
    this.#isBlocked = false;
    this.host.cursor.rewind();
  }
}
