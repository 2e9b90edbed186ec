import { ServerError } from "@pulsewire/protocol";
import { comparePositions, type Position } from "../../position/position.ts";
import { ServerFailure } from "../../server-failure.ts";
import type { Consumer } from "../consumer/consumer.ts";
import { PositionMap } from "../cursor/position-map.ts";
import { assignKeys, createSelector } from "../key-shared/create-selector.ts";
import { DrainingHashes } from "../key-shared/draining-hashes.ts";
import type { StickyKeySelector } from "../key-shared/sticky-key-selector.ts";
import type { SharingMode } from "../subscription-type.ts";
import { checkConsumerLimit } from "./consumer-limit.ts";
import { type DispatchHost, takeNext } from "./dispatch-source.ts";
import { IndividualAckDispatcher } from "./individual-ack-dispatcher.ts";

// Reading pauses when the replay set reaches either limit.
const LOOK_AHEAD_PER_CONSUMER = 2000;
const LOOK_AHEAD = 20_000;
const UNKNOWN_HASH = -1;

/**
 * Delivers each key's messages to one consumer, in order. If that consumer cannot receive, the entry and later ones
 * with the same hash wait in the replay set while other consumers continue. A reassigned hash must first drain from its
 * previous consumer, unless out-of-order delivery is allowed.
 */
export class KeySharedDispatcher extends IndividualAckDispatcher {
  readonly type = "Key_Shared";
  readonly #selector: StickyKeySelector<Consumer>;
  readonly #isOrdered: boolean;
  readonly #draining = new DrainingHashes();
  /** The hash of each entry in the replay set. `#waiting` counts those entries by hash. */
  readonly #replayHashes = new PositionMap<number>();
  readonly #waiting = new Map<number, number>();
  /** Hashes found to be blocked during the current pass over the replay set. */
  readonly #blocked = new Set<number>();
  /** Set when a change may have unblocked an entry in the replay set. */
  #mayReplay = false;

  constructor(host: DispatchHost, mode: SharingMode) {
    super(host);
    this.#selector = createSelector(host.core.config, mode.isSticky);
    this.#isOrdered = !mode.allowOutOfOrderDelivery;
  }

  override get drainingHashes(): number {
    return this.#draining.size;
  }

  override async addConsumer(consumer: Consumer): Promise<void> {
    checkConsumerLimit(this.host, this.consumers.length);
    await assignKeys(this.#selector, consumer);
    if (this.isClosed) {
      this.#selector.remove(consumer);
      throw new ServerFailure(ServerError.ServiceNotReady, "Subscription is fenced");
    }
    await super.addConsumer(consumer);
  }

  override removeConsumer(consumer: Consumer): void {
    this.#selector.remove(consumer);
    super.removeConsumer(consumer);
  }

  override removeAll(): Consumer[] {
    for (const consumer of this.consumers) this.#selector.remove(consumer);
    return super.removeAll();
  }

  override keyHashRanges(consumer: Consumer): readonly (readonly [number, number])[] {
    return this.#selector.rangesOf(consumer);
  }

  protected override onAvailable(): void {
    this.#mayReplay = true;
  }

  protected override onConsumersChanged(): void {
    if (this.#isOrdered) this.#draining.rebuild(this.consumers, this.#selector);
    this.#mayReplay = true;
  }

  protected override onPendingRemoved(consumer: Consumer, hash: number): void {
    if (!this.#draining.onPendingRemoved(consumer, hash)) return;
    this.#mayReplay = true;
    this.schedule();
  }

  protected override addReplay(ledgerId: number, entryId: number, hash: number | undefined): void {
    if (this.replay.has(ledgerId, entryId)) return;
    super.addReplay(ledgerId, entryId, hash);
    const known = hash ?? UNKNOWN_HASH;
    this.#replayHashes.set(ledgerId, entryId, known);
    this.#waiting.set(known, (this.#waiting.get(known) ?? 0) + 1);
    this.#mayReplay = true;
  }

  protected override removeReplay(ledgerId: number, entryId: number): void {
    const hash = this.#replayHashes.get(ledgerId, entryId);
    if (hash === undefined) return;
    super.removeReplay(ledgerId, entryId);
    this.#replayHashes.delete(ledgerId, entryId);
    const left = (this.#waiting.get(hash) ?? 1) - 1;
    if (left > 0) this.#waiting.set(hash, left);
    else this.#waiting.delete(hash);
  }

  protected override dispatch(nowMs: number): void {
    const { topic } = this.host;
    const maxRead = topic.maxReadPosition;
    if (this.#mayReplay) {
      this.#mayReplay = false;
      try {
        this.#dispatchReplay(maxRead, nowMs);
      } catch (error) {
        this.#mayReplay = true;
        throw error;
      }
    }
    this.#dispatchNew(maxRead, nowMs);
    for (const consumer of this.consumers) this.awaitWritable(consumer);
  }

  /** Dispatches the replay set in order. A blocked entry blocks all later entries with its hash. */
  #dispatchReplay(maxRead: Position, nowMs: number): void {
    this.#blocked.clear();
    let next = this.replay.firstFrom(-1, 0);
    while (next !== undefined && !this.isBlockedOnUnacked && comparePositions(next, maxRead) <= 0) {
      const { ledgerId, entryId } = next;
      const hash = this.#replayHash(next);
      if (hash !== undefined && !this.#blocked.has(hash)) {
        const target = this.#targetOf(hash);
        if (target !== undefined) {
          const entry = this.readReplayed(next);
          this.removeReplay(ledgerId, entryId);
          if (entry !== undefined && !this.deferIfDelayed(entry, nowMs)) this.deliver(target, entry, hash, nowMs);
        } else if (this.#isOrdered) this.#blocked.add(hash);
      }
      next = this.replay.firstFrom(ledgerId, entryId + 1);
    }
  }

  #dispatchNew(maxRead: Position, nowMs: number): void {
    const { topic } = this.host;
    const reader = topic.entryReader(false);
    const lookAhead = Math.min(LOOK_AHEAD, LOOK_AHEAD_PER_CONSUMER * this.consumers.length);
    let readyConsumers = 0;
    for (const consumer of this.consumers) if (consumer.canReceive) readyConsumers++;
    const mayReplay = this.#mayReplay;
    while (readyConsumers > 0 && !this.isBlockedOnUnacked && this.replay.size < lookAhead) {
      const entry = takeNext(this.host, reader, maxRead);
      if (entry === undefined) break;
      if (this.deferIfDelayed(entry, nowMs)) continue;
      const { ledgerId, entryId } = entry.position;
      const hash = this.#selector.hashOf(entry.metadata);
      const target = this.#isOrdered && this.#waiting.has(hash) ? undefined : this.#targetOf(hash);
      if (target === undefined) {
        this.addReplay(ledgerId, entryId, hash);
        continue;
      }
      this.deliver(target, entry, hash, nowMs);
      if (!target.canReceive) readyConsumers--;
    }
    // Entries deferred in this pass stay blocked until something else changes.
    this.#mayReplay = mayReplay;
  }

  /** Returns the hash's consumer if it can receive the entry now. */
  #targetOf(hash: number): Consumer | undefined {
    const consumer = this.#selector.select(hash);
    if (consumer === undefined || !consumer.canReceive) return undefined;
    return this.#isOrdered && this.#draining.blocks(hash, consumer) ? undefined : consumer;
  }

  /** Returns the hash of an entry in the replay set, reading the entry if needed. Removes one that is no longer deliverable. */
  #replayHash(position: Position): number | undefined {
    const { ledgerId, entryId } = position;
    const known = this.#replayHashes.get(ledgerId, entryId);
    if (known !== UNKNOWN_HASH) return known;
    const entry = this.readReplayed(position);
    this.removeReplay(ledgerId, entryId);
    if (entry === undefined) return undefined;
    const hash = this.#selector.hashOf(entry.metadata);
    this.addReplay(ledgerId, entryId, hash);
    return hash;
  }
}
