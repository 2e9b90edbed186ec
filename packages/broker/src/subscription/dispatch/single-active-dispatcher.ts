import { ServerError } from "@pulsewire/protocol";
import { stickyKeyHashSticky } from "@pulsewire/protocol/internal";
import { comparePositions, type Position } from "../../position/position.ts";
import { ServerFailure } from "../../server-failure.ts";
import type { Entry } from "../../storage/entry.ts";
import type { Timer } from "../../util/clock.ts";
import type { Consumer } from "../consumer/consumer.ts";
import { hashStickyKey } from "../key-shared/sticky-key-hash.ts";
import { pickActiveConsumer } from "./active-consumer.ts";
import { checkConsumerLimit } from "./consumer-limit.ts";
import { type DispatchHost, takeNext } from "./dispatch-source.ts";
import type { Dispatcher } from "./dispatcher.ts";
import { ackSetToSend, messagesLeft } from "./entry-messages.ts";
import { runOncePerTick } from "./run-once-per-tick.ts";
import { SkippedDelays } from "./skipped-delays.ts";

// Limits retries when the exclusive slot is still taken after closing a dead consumer.
const MAX_LIVENESS_CHECKS = 5;

/**
 * Delivers all messages in order to one Exclusive or Failover consumer. When the active consumer changes,
 * unacknowledged messages are redelivered to the new one.
 */
export class SingleActiveDispatcher implements Dispatcher {
  readonly type: "Exclusive" | "Failover";
  readonly consumers: Consumer[] = [];
  readonly unackedMessages = 0;
  readonly isBlockedOnUnacked = false;
  readonly delayedEntries = 0;
  readonly replayEntries = 0;
  readonly drainingHashes = 0;
  readonly schedule: () => void;
  readonly #host: DispatchHost;
  readonly #skipped: SkippedDelays;
  #active: Consumer | undefined;
  #switchTimer: Timer | undefined;
  #awaitingWritable: Consumer | undefined;
  #isClosed = false;

  constructor(host: DispatchHost, type: "Exclusive" | "Failover") {
    this.#host = host;
    this.#skipped = new SkippedDelays(
      host,
      () => (this.#active === undefined || this.#switchTimer !== undefined ? [] : [this.#active]),
      (consumer) => this.#pendingEntries(consumer),
    );
    this.type = type;
    this.schedule = runOncePerTick(() => this.#run(), host.core);
  }

  get activeConsumer(): Consumer | undefined {
    return this.#active;
  }

  async addConsumer(consumer: Consumer): Promise<void> {
    if (this.type === "Failover") checkConsumerLimit(this.#host, this.consumers.length);
    // Recheck after each await, because another consumer may have joined.
    else for (let checks = 1; this.consumers.length > 0; checks++) await this.#evictDeadConsumer(checks);
    if (this.#isClosed) throw new ServerFailure(ServerError.ServiceNotReady, "Subscription is fenced");
    this.consumers.push(consumer);
    if (!this.#pick() && this.type === "Failover") consumer.sendActiveChange(this.#active === consumer);
  }

  removeConsumer(consumer: Consumer): void {
    const at = this.consumers.indexOf(consumer);
    if (at < 0) return;
    this.consumers.splice(at, 1);
    this.#pick();
  }

  removeAll(): Consumer[] {
    const removed = this.consumers.splice(0);
    this.#pick();
    return removed;
  }

  skipDelays(): void {
    if (this.#switchTimer !== undefined) {
      this.#host.core.clock.clearTimeout(this.#switchTimer);
      this.#onSwitchTimer();
    } else this.#skipped.releaseHeld();
  }

  /** Yields each entry that was sent and is not acknowledged. */
  *#pendingEntries(consumer: Consumer): Iterable<Entry> {
    const { cursor, topic } = this.#host;
    const reader = topic.entryReader(consumer.readCompacted);
    const after = ({ ledgerId, entryId }: Position) => reader.readFrom({ ledgerId, entryId: entryId + 1 });
    for (let entry = after(cursor.markDeletePosition); entry !== undefined; entry = after(entry.position)) {
      if (comparePositions(entry.position, cursor.readPosition) >= 0) return;
      if (!cursor.isConsumed(entry.position.ledgerId, entry.position.entryId)) yield entry;
    }
  }

  onFlow(consumer: Consumer): void {
    if (consumer === this.#active) this.schedule();
  }

  onAcknowledged(): void {}

  onMarkDeleteJump(): void {}

  redeliverAll(consumer: Consumer, epoch: number | bigint | undefined): void {
    if (epoch !== undefined && (consumer.epoch === undefined || epoch > consumer.epoch)) consumer.epoch = epoch;
    if (consumer !== this.#active || this.#switchTimer !== undefined) return;
    this.#host.cursor.rewind();
    this.schedule();
  }

  /** Ignores the positions and redelivers everything, to preserve order. */
  redeliver(consumer: Consumer, _positions: readonly Position[], epoch: number | bigint | undefined): void {
    this.redeliverAll(consumer, epoch);
  }

  release(): void {
    this.#host.cursor.rewind();
    this.schedule();
  }

  keyHashRanges(): undefined {
    return undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.#skipped.clear();
    this.#host.core.clock.clearTimeout(this.#switchTimer);
    this.#switchTimer = undefined;
  }

  /** Closes the current exclusive consumer if it is dead, and throws otherwise. */
  async #evictDeadConsumer(checks: number): Promise<void> {
    const holder = this.consumers[0];
    if (holder === undefined) return;
    if (checks > MAX_LIVENESS_CHECKS || (await holder.connection.checkAlive())) {
      throw new ServerFailure(ServerError.ConsumerBusy, "Exclusive consumer is already connected");
    }
    holder.close();
  }

  /** Reselects the active consumer. Returns true if it changed. */
  #pick(): boolean {
    const picked =
      this.type === "Exclusive" ? this.consumers[0] : pickActiveConsumer(this.#host.topic.name, this.consumers);
    if (picked === this.#active) return false;
    this.#active = picked;
    const { clock, config } = this.#host.core;
    if (picked === undefined) {
      clock.clearTimeout(this.#switchTimer);
      this.#switchTimer = undefined;
    } else if (this.type === "Exclusive" || config.activeConsumerFailoverDelayMs <= 0) this.#startActive();
    else if (this.#switchTimer === undefined) {
      // Consumers often connect in quick succession. The delay avoids sending the same messages to each in turn.
      this.#switchTimer = clock.setTimeout(this.#onSwitchTimer, config.activeConsumerFailoverDelayMs);
    }
    return true;
  }

  readonly #onSwitchTimer = (): void => {
    this.#switchTimer = undefined;
    this.#startActive();
  };

  #startActive(): void {
    const active = this.#active;
    if (active === undefined || this.#isClosed) return;
    this.#host.cursor.rewind();
    if (this.type === "Failover") for (const consumer of this.consumers) consumer.sendActiveChange(consumer === active);
    this.schedule();
  }

  readonly #onWritable = (): void => {
    this.#awaitingWritable = undefined;
    this.schedule();
  };

  #run(): void {
    const active = this.#active;
    if (active === undefined || this.#switchTimer !== undefined || this.#isClosed) return;
    const { topic, core } = this.#host;
    const reader = topic.entryReader(active.readCompacted);
    const maxRead = topic.maxReadPosition;
    const now = core.clock.now();
    // A reader's key hash ranges. As in Apache Pulsar, other entries are skipped but not acknowledged.
    const ranges = (this.type === "Exclusive" && active.keySharedMeta?.hashRanges) || [];
    while (active.permits > 0) {
      if (!active.connection.isWritable) {
        this.#awaitWritable(active);
        return;
      }
      const entry = takeNext(this.#host, reader, maxRead);
      if (entry === undefined) {
        this.#host.checkEndOfTopic();
        return;
      }
      if (ranges.length > 0) {
        const hash = hashStickyKey(entry.metadata, stickyKeyHashSticky);
        if (!ranges.some(({ start, end }) => start <= hash && hash <= end)) continue;
      }
      const ackSet = ackSetToSend(this.#host, entry);
      active.send(this.#skipped.toSend(entry, now), messagesLeft(entry, ackSet), ackSet?.toWords(), 0, now);
    }
  }

  #awaitWritable(consumer: Consumer): void {
    if (this.#awaitingWritable === consumer || !consumer.connection.isOpen) return;
    this.#awaitingWritable = consumer;
    consumer.connection.onceWritable(this.#onWritable);
  }
}
