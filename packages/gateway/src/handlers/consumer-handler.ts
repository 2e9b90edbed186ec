import type { Consumer, MessageId, SubscriptionMode, SubscriptionType } from "@pulsewire/client";
import { type MemoryAccount, watchRefusals } from "@pulsewire/client/internal";
import { GATEWAY_REPORT } from "@pulsewire/protocol/internal";
import {
  type CommandRefusal,
  type ConsumerCommand,
  formatEndOfTopic,
  parseConsumerCommand,
} from "@pulsewire/protocol/websocket";
import { DeliveredIds } from "../delivery/delivered-ids.ts";
import { DeliveryLoop } from "../delivery/delivery-loop.ts";
import { PullWindow } from "../delivery/pull-window.ts";
import { PushWindow } from "../delivery/push-window.ts";
import type { ClientFaults } from "../faults/client-faults.ts";
import type { Peer } from "../peer/peer.ts";
import type { SessionStatistics } from "../statistics/session-statistics.ts";
import type { DefinedReading } from "../topics/defined-reading.ts";
import { closeCodeOf } from "./close-code.ts";
import { javaExceptionText } from "./java-exception.ts";
import { endAfterReadFailure } from "./read-failure.ts";
import type { SessionHandler } from "./session-handler.ts";

/**
 * Limits the batch size a client-supplied id may claim: the consumer allocates a bit per message, even for a fake id.
 */
const MAX_UNSEEN_BATCH_SIZE = 10_000;

/**
 * Negative acknowledgements allowed beyond the number of deliveries, e.g. for messages from an earlier session. Each is
 * held for a client-chosen delay, so fake ids must not accumulate without limit.
 */
const MAX_UNDELIVERED = 10_000;

/** Approximate memory of an id that awaits its acknowledgement. */
const ID_BYTES = 160;

export interface ConsumerHandlerOptions {
  readonly consumer: Consumer<Uint8Array>;
  readonly subscriptionType: SubscriptionType;
  readonly subscriptionMode: SubscriptionMode;
  /** Delivers messages only on request. The consumer must start paused. */
  readonly pullMode: boolean;
  /** Maximum number of unacknowledged messages in push mode. */
  readonly receiverQueueSize: number;
  readonly ackTimeoutMs: number;
  readonly isMultiTopic: boolean;
  readonly hasPattern?: boolean;
  /** Whether the client asked for `isNull`. */
  readonly reportsNull: boolean;
  readonly reading?: DefinedReading | undefined;
  /** Whether the client asked for {@link GATEWAY_REPORT}. */
  readonly reportsGateway?: boolean;
  readonly account: MemoryAccount;
  /** Aborted to close without waiting for the broker. */
  readonly forceClose: AbortSignal;
  readonly faults: ClientFaults;
}

/**
 * Delivers a subscription's messages and handles the client's commands.
 *
 * Unlike in Apache Pulsar's service, a partly acknowledged batch is redelivered without the acknowledged messages, and
 * several sessions can each acknowledge part of it.
 */
export class ConsumerHandler implements SessionHandler {
  readonly kind = "consumer";
  readonly #options: ConsumerHandlerOptions;
  readonly #consumer: Consumer<Uint8Array>;
  readonly #ids: DeliveredIds;
  readonly #window: PushWindow | PullWindow;
  #peer: Peer | undefined;
  #loop: DeliveryLoop | undefined;
  #idBytes = 0;
  #isUnsubscribing = false;
  #isUnsubscribed = false;
  #negativelyAcknowledged = 0;
  /** Deliveries minus positive and negative acknowledgements. */
  #outstanding = 0;
  #onStopped: (() => void) | undefined;
  /** Raised when a larger batch is delivered. */
  #largestBatch = MAX_UNSEEN_BATCH_SIZE;

  constructor(options: ConsumerHandlerOptions) {
    this.#options = options;
    this.#consumer = options.consumer;
    this.#ids = new DeliveredIds(options.isMultiTopic);
    this.#window = options.pullMode
      ? new PullWindow()
      : new PushWindow(options.receiverQueueSize, options.ackTimeoutMs, () => this.#loop?.run());
  }

  get topic(): string {
    return this.#consumer.topic;
  }

  open(peer: Peer): void {
    this.#peer = peer;
    if (this.#options.reportsGateway) peer.send(GATEWAY_REPORT);
    const onFailed = (error: unknown): void => endAfterReadFailure(peer, error, this.#options.faults);
    watchRefusals(this.#consumer, onFailed, this.#options.hasPattern);
    this.#loop = new DeliveryLoop({
      peer,
      window: this.#window,
      reportsNull: this.#options.reportsNull,
      reading: this.#options.reading,
      hasQueued: () => this.#consumer.queuedMessages > 0,
      receive: () => this.#consumer.receive(),
      onMessage: ({ messageId }, text) => {
        this.#outstanding += 1;
        this.#ids.add(text, messageId);
        this.#countIds();
        if (messageId.batchSize > this.#largestBatch) this.#largestBatch = messageId.batchSize;
      },
      onFailed,
    });
    this.#loop.run();
  }

  onText(text: string): void {
    this.#execute(parseConsumerCommand(text));
  }

  settled(): Promise<void> {
    return Promise.resolve();
  }

  stop(): Promise<void> {
    this.#loop?.stop();
    // The batches of several partitions overlap, and might never end together while new ones arrive.
    if (this.#loop?.isWithinBatch === true) this.#consumer.pause();
    return new Promise((resolve) => {
      this.#onStopped = resolve;
      this.#checkStopped();
    });
  }

  statistics(): SessionStatistics {
    const { consumer, subscriptionType, subscriptionMode } = this.#options;
    return {
      subscriptionName: consumer.subscription,
      subscriptionType,
      subscriptionMode,
      numberOfMsgDelivered: this.#loop?.delivered ?? 0,
    };
  }

  async close(): Promise<void> {
    if (this.#window instanceof PushWindow) this.#window.close();
    // Flushes grouped acknowledgements.
    await this.#consumer.close({ signal: this.#options.forceClose }).catch(() => {});
  }

  #execute(command: ConsumerCommand | CommandRefusal): void {
    switch (command.kind) {
      case "acknowledge":
        this.#acknowledge(command.messageId);
        return;
      case "negative-acknowledge":
        this.#negativeAcknowledge(command.messageId);
        return;
      case "permit":
        if (this.#window instanceof PullWindow) this.#permit(this.#window, command.permitMessages);
        return;
      case "is-end-of-topic":
        this.#peer?.send(formatEndOfTopic(!this.#isUnsubscribed && this.#consumer.hasReachedEndOfTopic));
        return;
      case "unsubscribe":
        if (!this.#isUnsubscribing) void this.#unsubscribe();
        return;
      case "refused":
        this.#peer?.end(closeCodeOf(command), command.reason);
        return;
    }
  }

  #acknowledge(text: string): void {
    const id = this.#find(text);
    if (id === undefined) return;
    this.#ids.delete(text);
    // Like Pulsar's WebSocket service, ignore ids that belong to none of the consumer's topics.
    if (id.batchSize <= this.#largestBatch) this.#consumer.acknowledge(id).catch(() => {});
    this.#free(text);
  }

  #negativeAcknowledge(text: string): void {
    const id = this.#find(text);
    if (id === undefined) return;
    if (this.#negativelyAcknowledged >= (this.#loop?.delivered ?? 0) + MAX_UNDELIVERED) {
      // The session's unacknowledged messages are redelivered.
      this.#peer?.end(1011, "more negative acknowledgements than messages");
      return;
    }
    this.#negativelyAcknowledged += 1;
    try {
      this.#consumer.negativeAcknowledge(id);
    } catch (error) {
      this.#peer?.end(1011, javaExceptionText(error));
      return;
    }
    this.#free(text);
  }

  /** Closes the session if the id is invalid. */
  #find(text: string): MessageId | undefined {
    try {
      return this.#ids.find(text);
    } catch {
      this.#peer?.end(1007, "invalid messageId");
      return undefined;
    }
  }

  #free(text: string): void {
    if (this.#outstanding > 0) this.#outstanding -= 1;
    this.#checkStopped();
    if (this.#window instanceof PushWindow) this.#window.onAcknowledged(text);
    this.#countIds();
    this.#loop?.run();
  }

  #checkStopped(): void {
    if (this.#outstanding === 0 && this.#loop?.isWithinBatch !== true) this.#onStopped?.();
  }

  #countIds(): void {
    const bytes = ID_BYTES * (2 * this.#ids.size + (this.#window instanceof PushWindow ? this.#window.trackedIds : 0));
    this.#options.account.add(bytes - this.#idBytes, false);
    this.#idBytes = bytes;
  }

  #permit(window: PullWindow, messages: number): void {
    window.permit(messages);
    if (this.#onStopped === undefined) this.#consumer.resume();
    this.#loop?.run();
  }

  /** The session stays open but receives no more messages. */
  async #unsubscribe(): Promise<void> {
    // Pulsar's WebSocket service runs commands in order, so a later reply implies that the unsubscribe finished.
    this.#peer?.pause();
    this.#isUnsubscribing = true;
    try {
      await this.#consumer.unsubscribe();
      this.#isUnsubscribed = true;
    } catch (error) {
      this.#options.faults.onRequestFailed("unsubscribe", error);
      this.#peer?.end(1011, javaExceptionText(error));
    }
    this.#isUnsubscribing = false;
    this.#peer?.resume();
  }
}
