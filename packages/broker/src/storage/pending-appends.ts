import type { MessageMetadata } from "@pulsewire/protocol";
import type { Position } from "../position/position.ts";
import type { ChainLedger } from "./ledger-chain.ts";
import type { NewEntry } from "./storage.ts";

export interface PendingAppend {
  readonly position: Position;
  readonly ledger: ChainLedger;
  readonly entry: NewEntry;
  readonly metadata: MessageMetadata;
  readonly onStored: (error: Error | undefined, position: Position) => void;
  /** Set if the append was rejected before reaching the store. It is queued only to keep callbacks in order. */
  readonly rejection: Error | undefined;
}

const COMPACT_FROM = 1024;

/** A FIFO queue of appends. */
export class PendingAppends {
  #items: (PendingAppend | undefined)[] = [];
  #head = 0;

  get isEmpty(): boolean {
    return this.#head === this.#items.length;
  }

  get oldest(): PendingAppend | undefined {
    return this.#items[this.#head];
  }

  get newest(): PendingAppend | undefined {
    return this.isEmpty ? undefined : this.#items[this.#items.length - 1];
  }

  push(item: PendingAppend): void {
    this.#items.push(item);
  }

  dropOldest(): void {
    this.#items[this.#head++] = undefined;
    if (this.#head === this.#items.length) {
      this.#items.length = 0;
      this.#head = 0;
    } else if (this.#head >= COMPACT_FROM && this.#head * 2 >= this.#items.length) {
      this.#items = this.#items.slice(this.#head);
      this.#head = 0;
    }
  }
}
