import { formatConsumerCommand } from "@pulsewire/protocol/websocket";
import { InvalidMessageError } from "../errors.ts";
import { type Place, readPlace, toMessageIdText } from "../message-id/message-id-text.ts";
import { show } from "../options/option-reader.ts";
import type { Acknowledgeable } from "./consumer.ts";
import { type Arrival, type Batch, ReceivedMessage } from "./message.ts";

type Answer = "acknowledge" | "negative-acknowledge";

/** Bounds the batches that are never completed here, such as those redelivered to another consumer. */
const MAX_BATCHES = 50_000;

/**
 * Sends acknowledgements for messages from the current session. Stale ones are counted and dropped: the messages are
 * redelivered, and the service would free a window slot that was never used.
 */
export class Acknowledger {
  readonly #send: (text: string) => boolean;
  /** Decrypted batches of this session that have unacknowledged messages, by entry. */
  readonly #batches: Map<string, Batch> = new Map();
  /** Identifies the current session. */
  epoch = 0;
  sent = 0;
  dropped = 0;

  constructor(send: (text: string) => boolean) {
    this.#send = send;
  }

  onDisconnected(): void {
    this.epoch += 1;
    this.#batches.clear();
  }

  /** Holds back the acknowledgement of a decrypted batch until each of its messages is acknowledged. */
  trackBatch(arrival: Arrival, size: number): void {
    const { messageId } = arrival.delivery;
    arrival.batch = { messageId, size, unacknowledged: new Set(Array(size).keys()) };
    this.#batches.set(entryKey(readPlace(messageId)), arrival.batch);
    for (const oldest of this.#batches.keys()) {
      if (this.#batches.size <= MAX_BATCHES) break;
      this.#batches.delete(oldest);
    }
  }

  /** @throws InvalidMessageError if an item is not a message or id, after processing the valid ones */
  answer<T>(kind: Answer, messages: Acknowledgeable<T>): void {
    let invalid: { readonly of: unknown } | undefined;
    for (const message of Array.isArray(messages) ? (messages as readonly unknown[]) : [messages]) {
      const messageId = message instanceof ReceivedMessage ? undefined : toMessageIdText(message);
      if (message instanceof ReceivedMessage) this.#answerMessage(kind, message);
      else if (messageId !== undefined) this.#answerId(kind, messageId);
      else invalid ??= { of: message };
    }
    if (invalid !== undefined) throw new InvalidMessageError(`expected a message or its id, got ${show(invalid.of)}`);
  }

  #answerMessage(kind: Answer, message: ReceivedMessage<unknown>): void {
    const { arrival } = message;
    if (message.isAcknowledged) return;
    if (kind === "acknowledge") {
      message.isAcknowledged = true;
      if (arrival.batch !== undefined && !this.#acknowledgeInBatch(arrival.batch, message.batchIndex)) return;
    }
    if (arrival.epoch === this.epoch) this.#write(kind, arrival.delivery.messageId);
    else this.dropped += 1;
  }

  #answerId(kind: Answer, messageId: string): void {
    const place = this.#batches.size > 0 ? tryReadPlace(messageId) : undefined;
    const batch = place && this.#batches.get(entryKey(place));
    const index = Number(place?.order[2]);
    if (batch === undefined || index < 0) this.#write(kind, messageId);
    else if (kind !== "acknowledge" || this.#acknowledgeInBatch(batch, index)) this.#write(kind, batch.messageId);
  }

  /** Returns true if this was the batch's last unacknowledged message. */
  #acknowledgeInBatch(batch: Batch, index: number): boolean {
    if (!batch.unacknowledged.delete(index) || batch.unacknowledged.size > 0) return false;
    this.#batches.delete(entryKey(readPlace(batch.messageId)));
    return true;
  }

  #write(kind: Answer, messageId: string): void {
    if (this.#send(formatConsumerCommand({ kind, messageId }))) this.sent += 1;
    else this.dropped += 1;
  }
}

function entryKey({ order }: Place): string {
  return `${order[0]}:${order[1]}`;
}

/** An unreadable id belongs to no batch; the service rejects it. */
function tryReadPlace(messageId: string): Place | undefined {
  try {
    return readPlace(messageId);
  } catch {
    return undefined;
  }
}
