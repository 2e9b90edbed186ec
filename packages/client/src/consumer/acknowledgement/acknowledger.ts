import { MessageId } from "@pulsewire/protocol";
import { InvalidMessageError, NotAllowedError, NotConnectedError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { Acknowledgeable } from "../consumer.ts";
import type { PartitionContext } from "../partition-context.ts";
import { ignoreRejection } from "../promises.ts";
import { entriesOf, type ReceivedEntry, ReceivedMessage } from "../receiving/received-message.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import { isList, toList } from "../to-list.ts";
import { type AckTracker, MAX_UNSENT } from "./ack-tracker.ts";
import type { Deliveries } from "./deliveries.ts";
import type { AckableEntry, MessageLocation } from "./pending-acks.ts";

/**
 * Resolves messages, ids and lists to positions and acknowledges or negatively acknowledges them. This consumer's own
 * messages use their entry's state. For any other message, only the id is known.
 *
 * Stale messages are ignored. Acknowledging one would undo a seek, or remove an unrelated message on another cluster.
 */
export class Acknowledger<T> {
  readonly #partition: PartitionContext<T>;
  readonly #acks: AckTracker;
  readonly #deliveries: Deliveries<T>;

  constructor(partition: PartitionContext<T>, deliveries: Deliveries<T>) {
    this.#partition = partition;
    this.#acks = deliveries.acks;
    this.#deliveries = deliveries;
  }

  /** @throws InvalidMessageError */
  acknowledge(messages: Acknowledgeable<T>): Promise<void> {
    if (!isList(messages)) return this.#acknowledgeOne(messages);
    const settled = new Set(messages.map((message) => this.#acknowledgeOne(message)));
    const [first] = settled;
    if (first !== undefined && settled.size === 1) return first;
    // The list may span several groups.
    return ignoreRejection(Promise.all(settled).then(() => {}));
  }

  /** @throws InvalidMessageError or NotAllowedError */
  acknowledgeCumulative(message: Message<T> | MessageId): Promise<void> {
    this.requireOrder();
    if (this.#partition.isStale(message)) return Promise.resolve();
    const entry = this.#ownEntry(message);
    if (entry !== undefined) {
      const batchIndex = ReceivedMessage.batchIndexOf(message as ReceivedMessage<T>);
      return this.#acknowledgeUpTo(entry, batchIndex);
    }
    const location = this.locate(message);
    return this.#acknowledgeUpTo(location.entry, location.batchIndex);
  }

  #acknowledgeUpTo(entry: AckableEntry, batchIndex: number): Promise<void> {
    const acknowledged = this.#acks.acknowledgeCumulative(entry, batchIndex);
    this.#deliveries.chunks.delivered.deleteUpTo(entry.ledger, entry.entry);
    this.#deliveries.settleUpTo(entry, batchIndex);
    return acknowledged;
  }

  /** @param delayMs overrides the configured delay @throws InvalidMessageError */
  negativeAcknowledge(messages: Acknowledgeable<T>, delayMs: number | undefined): void {
    for (const message of toList(messages)) {
      if (this.#partition.isStale(message)) continue;
      const count = this.#ownEntry(message)?.redeliveryCount ?? 0;
      this.#deliveries.redeliverLater(this.locate(message, false), count, delayMs);
    }
  }

  /** A transaction must not commit without its acknowledgement, so it cannot ignore a stale message. */
  staleError(): InvalidMessageError {
    const text = "the message was received before a seek or a switch to another cluster";
    return new InvalidMessageError(text, this.#partition.errorContext);
  }

  #acknowledgeOne(message: Message<T> | MessageId): Promise<void> {
    if (this.#partition.isStale(message)) return Promise.resolve();
    const own = this.#ownEntry(message);
    if (own !== undefined && own.chunks === undefined) {
      const batchIndex = ReceivedMessage.batchIndexOf(message as ReceivedMessage<T>);
      this.#deliveries.settle(own, batchIndex);
      return this.#acks.acknowledge(own, batchIndex);
    }
    // Received messages are bounded by flow control. Ids from elsewhere are not.
    if (own === undefined && this.#acks.isFull) {
      throw new NotConnectedError(
        `${MAX_UNSENT} acknowledgements are already waiting for a connection`,
        this.#partition.errorContext,
      );
    }
    const location = this.locate(message);
    this.#deliveries.settleAt(location);
    this.#deliveries.chunks.delivered.delete(location.entry.ledger, location.entry.entry);
    return this.#acks.acknowledgeAt(location);
  }

  /** @throws NotAllowedError unless the subscription supports cumulative acknowledgements */
  requireOrder(): void {
    const { subscriptionType } = this.#partition.options;
    if (isOrdered(subscriptionType)) return;
    const text = `cumulative acknowledgement is not supported on ${subscriptionType} subscriptions`;
    throw new NotAllowedError(text, this.#partition.errorContext);
  }

  /** Returns the message's entry if this consumer received it. */
  #ownEntry(message: Message<T> | MessageId): ReceivedEntry<T> | undefined {
    if (typeof message !== "object" || message === null) return undefined;
    const entry = ReceivedMessage.entryOf(message as Message<T>);
    return entry?.source === this.#partition.source ? entry : undefined;
  }

  /**
   * @param needsBatchSize whether to reject a batch index without a valid batch size
   * @throws InvalidMessageError, also for a stale message
   */
  locate(message: Message<T> | MessageId, needsBatchSize = true): MessageLocation {
    const id = this.#idOf(message);
    const { ledger, entry, batchIndex, batchSize, firstChunkMessageId } = id;
    const own = this.#ownEntry(message);
    if (this.#partition.isStale(message)) throw this.staleError();
    if (own !== undefined && batchSize > 0) return { entry: own, batchIndex, entries: entriesOf(own) };
    if (batchIndex >= 0 && batchSize !== 1) {
      const batchAcks = this.#acks.findBatch(ledger, entry, batchIndex);
      const size = batchAcks?.set.size ?? batchSize;
      if (needsBatchSize && batchIndex >= size) {
        const text = `message id ${id.toString()} has a missing or invalid batch size`;
        throw new InvalidMessageError(text, this.#partition.errorContext);
      }
      return { entry: { ledger, entry, batchSize: size, batchAcks }, batchIndex, entries: [{ ledger, entry }] };
    }
    const ends = firstChunkMessageId === undefined ? [id] : [firstChunkMessageId, id];
    const entries = own?.chunks ?? this.#deliveries.chunks.delivered.get(ledger, entry) ?? ends;
    return { entry: { ledger, entry, batchSize: 0, batchAcks: undefined }, batchIndex: -1, entries };
  }

  #idOf(message: Message<T> | MessageId): MessageId {
    if (MessageId.isMessageId(message)) return message;
    const id: unknown = (message as Partial<Message<T>> | undefined | null)?.messageId;
    if (MessageId.isMessageId(id)) return id;
    throw new InvalidMessageError(
      `expected a message or a message id, got ${typeof message}`,
      this.#partition.errorContext,
    );
  }
}
