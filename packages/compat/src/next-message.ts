import type { Message, Reader, ReceiveOptions } from "@pulsewire/client";

/** How long `read()` may delay a message while checking whether another one follows. */
const CHECK_TIMEOUT_MS = 1000;

/**
 * Backs the synchronous `hasNext()` by querying the broker ahead of time. The official client blocks the whole process
 * instead.
 */
export class NextMessage {
  readonly #reader: Reader<Uint8Array>;
  /** The broker's last response. Messages that arrived since then are in the receiver queue. */
  #hasMore = false;
  /** The error from the check after opening or seeking, if it failed. */
  #failure: unknown;
  #pendingCheck: Promise<void> | undefined;

  constructor(reader: Reader<Uint8Array>) {
    this.#reader = reader;
  }

  /**
   * Whether another message is available. If not, queries the broker again for the next call.
   *
   * @throws the error from {@link checkAtStart}, because false would be mistaken for the end of the topic
   */
  get hasNext(): boolean {
    if (this.#reader.queuedMessages > 0) return true;
    const failure = this.#failure;
    if (!this.#hasMore) void this.#checkOnce();
    if (failure !== undefined) throw failure;
    return this.#hasMore;
  }

  /** Reads the next message and updates `hasNext` before resolving. */
  async read(options: ReceiveOptions): Promise<Message<Uint8Array>> {
    const message = await this.#reader.readNext(options);
    if (this.#reader.queuedMessages === 0) {
      // A check that is already in flight refers to an earlier position.
      await this.#pendingCheck;
      await this.#checkOnce();
    }
    return message;
  }

  /** Queries the broker after opening or seeking, using the operation timeout. Never rejects. */
  async checkAtStart(): Promise<void> {
    await this.#pendingCheck;
    await this.#checkOnce(false);
  }

  #checkOnce(useShortTimeout = true): Promise<void> {
    this.#pendingCheck ??= this.#check(useShortTimeout).finally(() => {
      this.#pendingCheck = undefined;
    });
    return this.#pendingCheck;
  }

  async #check(useShortTimeout: boolean): Promise<void> {
    try {
      const signal = useShortTimeout ? AbortSignal.timeout(CHECK_TIMEOUT_MS) : undefined;
      this.#hasMore = await this.#reader.hasMessageAvailable({ signal });
      this.#failure = undefined;
    } catch (error) {
      this.#hasMore = false;
      if (!useShortTimeout) this.#failure = error;
    }
  }
}
