import type { MessageId } from "@pulsewire/protocol";
import {
  anySignal,
  isNonPersistent,
  stickyKeyHashSticky,
  stickyKeyOf,
  untilAborted,
} from "@pulsewire/protocol/internal";
import { randomName } from "../consumer/options/resolve-consumer-options.ts";
import { PartitionConsumer } from "../consumer/partition-consumer.ts";
import type { PartitionConsumerOptions } from "../consumer/partition-context.ts";
import { ignoreRejection } from "../consumer/promises.ts";
import { ReceivedMessage } from "../consumer/receiving/received-message.ts";
import type { StickyHashRange } from "../consumer/subscription/key-shared-policy.ts";
import { isPast, type StartPosition, toStartPosition } from "../consumer/subscription/start-position.ts";
import { NotSupportedError } from "../errors.ts";
import type { Message } from "../message.ts";
import type { CallOptions } from "../options/call-options.ts";
import { util } from "../util/on-demand.cjs";
import { sleep } from "../util/sleep.ts";

/** While a reader catches up, its next message arrives within this time, which saves a scan. */
const SCAN_DELAY_MS = 100;
const SCAN_QUEUE_SIZE = 100;

/**
 * Reads the entries of one partition whose key hashes are in the given ranges.
 *
 * The broker does not report the entries that it skips, and its last message id may belong to one. To tell whether a
 * message is still to come, `hasMessageAvailable` scans the unread entries with a temporary, unfiltered reader.
 */
export class KeyRangeConsumer<T> extends PartitionConsumer<T> {
  readonly #settings: PartitionConsumerOptions<T>;
  readonly #ranges: readonly StickyHashRange[];
  /** The last scan that found no message. */
  #scanned: { readonly from: StartPosition; readonly to: MessageId } | undefined;
  #lastCheck: Promise<unknown> = Promise.resolve();
  #onAvailable: (() => void) | undefined;

  /** @throws NotSupportedError for a non-persistent topic, where brokers ignore the ranges */
  constructor(settings: PartitionConsumerOptions<T>, ranges: readonly StickyHashRange[]) {
    const { topic } = settings.options;
    if (isNonPersistent(topic)) {
      throw new NotSupportedError("keyHashRanges is not supported on non-persistent topics", { topic });
    }
    super({
      ...settings,
      options: { ...settings.options, keySharedPolicy: { mode: "Sticky", ranges } },
      onAvailable: () => {
        this.#onAvailable?.();
        settings.onAvailable?.();
      },
    });
    this.#settings = settings;
    this.#ranges = ranges;
  }

  override hasMessageAvailable(call?: CallOptions): Promise<boolean> {
    if (this.queuedMessages > 0 || call?.signal?.aborted === true) return super.hasMessageAvailable(call);
    // One at a time, so that each check can use the previous scan.
    const check = this.#lastCheck.then(() => this.#check());
    this.#lastCheck = check.catch(() => {});
    return ignoreRejection(untilAborted(call?.signal, () => check));
  }

  async #check(): Promise<boolean> {
    if (!(await super.hasMessageAvailable())) return false;
    if (this.queuedMessages > 0) return true;
    const from = this.unreadFrom;
    const to = await this.getLastMessageId();
    const scannedTo = util().isDeepStrictEqual(this.#scanned?.from, from) ? this.#scanned?.to : undefined;
    if (scannedTo?.equals(to) !== true) {
      if (this.queuedMessages === 0) await this.#waitForMessage();
      if (this.queuedMessages > 0) return true;
      if (await this.#scan(scannedTo === undefined ? from : toStartPosition(scannedTo, false), to)) return true;
      this.#scanned = { from, to };
    }
    return this.queuedMessages > 0;
  }

  async #waitForMessage(): Promise<void> {
    const available = new AbortController();
    this.#onAvailable = () => available.abort();
    const signal = anySignal(available.signal, this.closeSignal);
    await sleep(SCAN_DELAY_MS, this.#settings.context.clock, signal).catch(() => {});
    this.#onAvailable = undefined;
    this.closeSignal.throwIfAborted();
  }

  /** Whether a message from `start` up to `end` is in the ranges. */
  async #scan(start: StartPosition, end: MessageId): Promise<boolean> {
    const { options, context, partitionIndex } = this.#settings;
    const scanner = new PartitionConsumer<T>({
      options: {
        ...options,
        // Keeps the prefix that permissions may depend on.
        subscription: `${options.subscription}-scan-${randomName(context.random)}`,
        receiverQueueSize: SCAN_QUEUE_SIZE,
        messageListener: undefined,
        readsOn: true,
        // The keys are not encrypted.
        cryptoFailureAction: "CONSUME",
      },
      context,
      partitionIndex,
      start,
      autoAcknowledge: true,
    });
    // An unreadable entry may be outside the ranges. The reader reports the others.
    scanner.on("unreadableMessage", () => {});
    try {
      await scanner.open(this.closeSignal);
      while (this.queuedMessages === 0 && (await scanner.hasMessageAvailable({ signal: this.closeSignal }))) {
        const message = await scanner.receive({ timeoutMs: context.operationTimeoutMs, signal: this.closeSignal });
        if (this.#isInRange(message)) return true;
        if (!isPast(end, message.messageId, false)) break;
      }
      return this.queuedMessages > 0;
    } finally {
      await scanner.close();
    }
  }

  /** Like the broker, uses the key of the whole entry. */
  #isInRange(message: Message<T>): boolean {
    const metadata = ReceivedMessage.entryOf(message)?.metadata;
    if (metadata === undefined) return false;
    const hash = stickyKeyHashSticky(stickyKeyOf(metadata));
    return this.#ranges.some(({ start, end }) => start <= hash && hash <= end);
  }
}
