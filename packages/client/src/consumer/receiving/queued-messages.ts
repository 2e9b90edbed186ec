import { RingQueue } from "../../util/ring-queue.ts";
import type { MessageStore } from "./async-queue.ts";
import { ReceivedMessage } from "./received-message.ts";

/** A queue of the default size fits, so only one that has grown pays for packing. */
export const MAX_UNPACKED = 1024;

type Parts<T> = ReturnType<typeof ReceivedMessage.partsOf<T>>;

const PARTS_PER_MESSAGE: number = 6;

/**
 * The messages of a worker's receiver queue, oldest first. A long queue packs them: it keeps only their constructor's arguments,
 * and creates each message again when it is first in line. V8 enlarges its young generation by the bytes that survive
 * collections, so a few thousand waiting objects would cost a fast worker tens of megabytes.
 */
export class QueuedMessages<T> implements MessageStore<ReceivedMessage<T>> {
  readonly #unpacked: RingQueue<ReceivedMessage<T>> = new RingQueue();
  /** The parts of the messages that follow the unpacked ones. */
  readonly #packed: RingQueue<Parts<T>[number]> = new RingQueue(1);

  get length(): number {
    return this.#unpacked.length + this.#packed.length / PARTS_PER_MESSAGE;
  }

  push(message: ReceivedMessage<T>): void {
    if (this.#packed.length === 0 && this.#unpacked.length < MAX_UNPACKED) this.#unpacked.push(message);
    else for (const part of ReceivedMessage.partsOf(message)) this.#packed.push(part);
  }

  /** Returns the same object as the next {@link shift}. */
  peek(): ReceivedMessage<T> | undefined {
    if (this.#unpacked.length === 0 && this.#packed.length > 0) {
      this.#unpacked.push(this.#unpack(0));
      for (let left = PARTS_PER_MESSAGE; left > 0; left--) this.#packed.shift();
    }
    return this.#unpacked.peek();
  }

  shift(): ReceivedMessage<T> | undefined {
    return this.peek() && this.#unpacked.shift();
  }

  /** Returns a temporary copy if the message is packed. */
  at(index: number): ReceivedMessage<T> | undefined {
    const offset = (index - this.#unpacked.length) * PARTS_PER_MESSAGE;
    if (offset < 0) return this.#unpacked.at(index);
    return offset < this.#packed.length ? this.#unpack(offset) : undefined;
  }

  clear(): void {
    this.#unpacked.clear();
    this.#packed.clear();
  }

  #unpack(offset: number): ReceivedMessage<T> {
    const part = <Index extends number>(index: Index): Parts<T>[Index] =>
      this.#packed.at(offset + index) as Parts<T>[Index];
    return new ReceivedMessage(part(0), part(1), part(2), part(3), part(4), part(5));
  }
}
