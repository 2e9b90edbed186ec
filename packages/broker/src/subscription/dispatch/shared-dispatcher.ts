import { comparePositions, type Position } from "../../position/position.ts";
import type { Entry } from "../../storage/entry.ts";
import type { Consumer } from "../consumer/consumer.ts";
import { takeNext } from "./dispatch-source.ts";
import { IndividualAckDispatcher } from "./individual-ack-dispatcher.ts";

/** Limits the tracking of incomplete chunked messages, which producers may abandon. The oldest is evicted. */
const MAX_OPEN_CHUNKED_MESSAGES = 10_000;

/**
 * Delivers round-robin to consumers with permits, lowest priority level first. Redeliveries precede new entries. All
 * chunks of a message go to the same consumer.
 */
export class SharedDispatcher extends IndividualAckDispatcher {
  readonly type = "Shared";
  readonly #chunkOwners = new Map<string, Consumer>();
  #next = 0;
  #hasPriorities = false;

  protected override onConsumersChanged(): void {
    const level = this.consumers[0]?.priorityLevel;
    this.#hasPriorities = this.consumers.some(({ priorityLevel }) => priorityLevel !== level);
    for (const [uuid, owner] of this.#chunkOwners) if (!owner.isAttached) this.#chunkOwners.delete(uuid);
  }

  protected override dispatch(nowMs: number): void {
    const { topic } = this.host;
    const maxRead = topic.maxReadPosition;
    const reader = topic.entryReader(false);
    // Keep blocked chunks out of the replay set until the loop ends, so that it does not revisit them.
    let heldBack: Position[] | undefined;
    const maxHeldBack = this.host.core.config.dispatcherMaxReadBatchSize;
    try {
      while (!this.isBlockedOnUnacked && (heldBack === undefined || heldBack.length < maxHeldBack)) {
        const at = this.#indexOfNextConsumer();
        const consumer = at === undefined ? undefined : this.consumers[at];
        if (at === undefined || consumer === undefined) break;
        const entry = this.#takeReplayed(maxRead) ?? takeNext(this.host, reader, maxRead);
        if (entry === undefined) break;
        if (this.deferIfDelayed(entry, nowMs)) continue;
        this.#next = at + 1;
        const target =
          entry.metadata.uuid === undefined ? consumer : this.#chunkTarget(entry, entry.metadata.uuid, consumer);
        if (target.canReceive) this.deliver(target, entry, 0, nowMs);
        else {
          heldBack ??= [];
          heldBack.push(entry.position);
        }
      }
    } finally {
      if (heldBack !== undefined) for (const { ledgerId, entryId } of heldBack) this.addReplay(ledgerId, entryId, 0);
    }
    for (const consumer of this.consumers) this.awaitWritable(consumer);
  }

  #takeReplayed(maxRead: Position): Entry | undefined {
    while (this.replay.size > 0) {
      const first = this.replay.firstFrom(-1, 0);
      if (first === undefined || comparePositions(first, maxRead) > 0) return undefined;
      // Read first, so that the entry stays in the replay set if the read fails.
      const entry = this.readReplayed(first);
      this.removeReplay(first.ledgerId, first.entryId);
      if (entry !== undefined) return entry;
    }
    return undefined;
  }

  #indexOfNextConsumer(): number | undefined {
    const { consumers } = this;
    const count = consumers.length;
    let best: Consumer | undefined;
    let bestAt: number | undefined;
    for (let i = 0; i < count; i++) {
      const at = (this.#next + i) % count;
      const consumer = consumers[at] as Consumer;
      if (!consumer.canReceive || (best !== undefined && consumer.priorityLevel >= best.priorityLevel)) continue;
      best = consumer;
      bestAt = at;
      if (!this.#hasPriorities) break;
    }
    return bestAt;
  }

  #chunkTarget(entry: Entry, uuid: string, consumer: Consumer): Consumer {
    const { chunkId = 0, numChunksFromMsg = 1 } = entry.metadata;
    if (numChunksFromMsg <= 1) return consumer;
    const owner = this.#chunkOwners.get(uuid) ?? consumer;
    if (!owner.canReceive) return owner;
    if (chunkId >= numChunksFromMsg - 1) this.#chunkOwners.delete(uuid);
    else if (!this.#chunkOwners.has(uuid)) {
      if (this.#chunkOwners.size >= MAX_OPEN_CHUNKED_MESSAGES) {
        for (const oldest of this.#chunkOwners.keys()) {
          this.#chunkOwners.delete(oldest);
          break;
        }
      }
      this.#chunkOwners.set(uuid, owner);
    }
    return owner;
  }
}
