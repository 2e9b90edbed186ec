import type { Message, Reader, ReceiveOptions } from "@pulsewire/client";

/** How long `read()` may delay a message while checking whether another one follows. */
const PATIENCE_MS = 1000;

/**
 * Backs the synchronous `hasNext()` by querying the broker ahead of time. The official client blocks the whole process
 * instead.
 */
export class NextMessage {
  readonly #reader: Reader<Uint8Array>;
  /** The broker's last response. Messages that arrived since then are in the receiver queue. */
  #isKnown = false;
  /** The error from the check after opening or seeking, if it failed. */
  #failure: unknown;
  #asking: Promise<void> | undefined;

  constructor(reader: Reader<Uint8Array>) {
    this.#reader = reader;
  }

  /**
   * Whether another message is available. If not, queries the broker again for the next call.
   *
   * @throws the error from {@link checkAtStart}, because false would be mistaken for the end of the topic
   */
  get isThere(): boolean {
    if (this.#reader.queuedMessages > 0) return true;
    const failure = this.#failure;
    if (!this.#isKnown) void this.#askOnce();
    if (failure !== undefined) throw failure;
    return this.#isKnown;
  }

  /** Reads the next message and updates `hasNext` before resolving. */
  async read(options: ReceiveOptions): Promise<Message<Uint8Array>> {
    const message = await this.#reader.readNext(options);
    if (this.#reader.queuedMessages === 0) {
      // A check that is already in flight refers to an earlier position.
      await this.#asking;
      await this.#askOnce();
    }
    return message;
  }

  /** Queries the broker after opening or seeking, using the operation timeout. Never rejects. */
  async askAtStart(): Promise<void> {
    await this.#asking;
    await this.#askOnce(false);
  }

  #askOnce(givesUpSoon = true): Promise<void> {
    this.#asking ??= this.#ask(givesUpSoon).finally(() => {
      this.#asking = undefined;
    });
    return this.#asking;
  }

  async #ask(givesUpSoon: boolean): Promise<void> {
    try {
      const signal = givesUpSoon ? AbortSignal.timeout(PATIENCE_MS) : undefined;
      this.#isKnown = await this.#reader.hasMessageAvailable({ signal });
      this.#failure = undefined;
    } catch (error) {
      this.#isKnown = false;
      if (!givesUpSoon) this.#failure = error;
    }
  }
}
