import type { Consumer } from "../consumer/consumer.ts";
import type { StickyKeySelector } from "./sticky-key-selector.ts";

const HASHES = 65_536;

interface DrainingHash {
  readonly owner: Consumer;
  entries: number;
}

/**
 * Tracks reassigned hashes whose previous consumer still has unacknowledged entries. To preserve per-key order, a hash
 * is blocked until that consumer acknowledges them, requests redelivery or disconnects.
 */
export class DrainingHashes {
  readonly #hashes = new Map<number, DrainingHash>();

  get size(): number {
    return this.#hashes.size;
  }

  /** A draining hash blocks every consumer except its previous owner. */
  blocks(hash: number, consumer: Consumer): boolean {
    if (this.#hashes.size === 0) return false;
    const draining = this.#hashes.get(hash);
    return draining !== undefined && draining.owner !== consumer;
  }

  /** Call when hash assignments change. */
  rebuild(consumers: readonly Consumer[], selector: StickyKeySelector<Consumer>): void {
    this.#hashes.clear();
    for (const consumer of consumers) {
      consumer.pendingAcks.forEach((pending) => {
        const hash = pending % HASHES;
        if (selector.select(hash) === consumer) return;
        const known = this.#hashes.get(hash);
        if (known === undefined) this.#hashes.set(hash, { owner: consumer, entries: 1 });
        else known.entries++;
      });
    }
  }

  /** Called when an entry is no longer pending. Returns true if its hash has finished draining. */
  onPendingRemoved(consumer: Consumer, hash: number): boolean {
    const draining = this.#hashes.get(hash);
    if (draining === undefined || draining.owner !== consumer) return false;
    draining.entries--;
    if (draining.entries > 0) return false;
    this.#hashes.delete(hash);
    return true;
  }
}
