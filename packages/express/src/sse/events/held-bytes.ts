import { setImmediate } from "node:timers/promises";
import { type MemoryAccount, MemoryBudget } from "@pulsewire/client/internal";

/** A smaller buffer is not worth an account. A stream holds two at most. */
const MIN_COUNTED_BYTES = 64 * 1024;
/** A buffer of up to this size may be a batch. It stays counted until the next tick, so its messages share an account. */
const MAX_REUSED_BYTES = 512 * 1024;

export interface HeldBytes {
  reportProgress(): void;
  release(): void;
}

const counted = new WeakMap<ArrayBufferLike, CountedBuffer>();

/**
 * Counts the buffer behind a view against the process's memory budget, once for all that hold it. Returns undefined for
 * a small buffer, which is not counted.
 */
export function holdBytes({ buffer }: Uint8Array, onEvicted: () => void): HeldBytes | undefined {
  if (buffer.byteLength <= MIN_COUNTED_BYTES) return undefined;
  const entry = counted.get(buffer) ?? new CountedBuffer(buffer);
  counted.set(buffer, entry);
  return entry.hold(onEvicted);
}

class CountedBuffer {
  readonly #buffer: ArrayBufferLike;
  readonly #holders: Map<HeldBytes, () => void> = new Map();
  #account: MemoryAccount;
  #hasProgressed = false;
  #isClosing = false;

  constructor(buffer: ArrayBufferLike) {
    this.#buffer = buffer;
    this.#account = this.#open();
  }

  hold(onEvicted: () => void): HeldBytes {
    const held = {
      reportProgress: (): void => {
        this.#hasProgressed = true;
        this.#account.add(0);
      },
      release: (): void => {
        if (!this.#holders.delete(held) || this.#holders.size > 0) return;
        if (this.#buffer.byteLength > MAX_REUSED_BYTES) this.#closeIfUnused();
        else if (!this.#isClosing) process.nextTick(() => this.#closeIfUnused());
        this.#isClosing = true;
      },
    };
    this.#holders.set(held, onEvicted);
    return held;
  }

  #closeIfUnused(): void {
    this.#isClosing = false;
    if (this.#holders.size > 0) return;
    if (counted.get(this.#buffer) === this) counted.delete(this.#buffer);
    this.#account.close();
  }

  #open(): MemoryAccount {
    const account = MemoryBudget.shared.open(() => void this.#evict());
    account.add(this.#buffer.byteLength);
    return account;
  }

  async #evict(): Promise<void> {
    if (this.#holders.size === 0) return this.#closeIfUnused();
    this.#hasProgressed = false;
    // Some holders may only have been waiting for the room that stalled ones have just lost.
    if (this.#holders.size > 1) await setImmediate();
    if (this.#hasProgressed && this.#holders.size > 0) this.#account = this.#open();
    else for (const onEvicted of this.#holders.values()) onEvicted();
  }
}
