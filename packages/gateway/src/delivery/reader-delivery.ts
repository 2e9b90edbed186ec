import type { Message, MessageId } from "@pulsewire/client";
import { isNonPersistent, type ReaderReportJson } from "@pulsewire/protocol/internal";
import type { Peer } from "../peer/peer.ts";
import type { SharedMessage } from "../readers/reader-feed.ts";
import type { SessionReader } from "../readers/session-reader.ts";
import { payloadOf } from "../topics/defined-reading.ts";
import { encodeDelivery } from "./encode-delivery.ts";

/**
 * Sends a reader's messages while the client's window and socket have room. Confirmations are counted, not matched by
 * id. It uses no promise for a shared message, because each would be repeated for thousands of sessions.
 */
export class ReaderDelivery {
  /** Number of messages sent. */
  delivered = 0;
  readonly #peer: Peer;
  readonly #reader: SessionReader;
  readonly #windowSize: number;
  #unconfirmed = 0;
  #isSocketFull = false;

  constructor(peer: Peer, reader: SessionReader, windowSize: number) {
    this.#peer = peer;
    this.#reader = reader;
    this.#windowSize = windowSize;
  }

  onConfirmed(count: number): void {
    const wasFull = this.#unconfirmed >= this.#windowSize;
    this.#unconfirmed = Math.max(0, this.#unconfirmed - count);
    if (wasFull) this.#resume();
  }

  /** Call whenever the reader may have a message. */
  run(): void {
    while (this.#unconfirmed < this.#windowSize && !this.#isSocketFull && this.#peer.isOpen) {
      const message = this.#reader.take();
      if (message === undefined) return;
      const draining = "frame" in message ? this.#sendShared(message) : this.#send(message);
      if (draining === undefined) continue;
      this.#isSocketFull = true;
      draining.then(
        () => {
          this.#isSocketFull = false;
          this.#resume();
        },
        () => this.#peer.end(1011, "internal error"),
      );
    }
  }

  #resume(): void {
    this.#reader.own?.gaps?.onResumed();
    this.run();
  }

  #sendShared({ frame, isInvalid, messageId }: SharedMessage): Promise<void> | undefined {
    if (isInvalid && this.#reader.reportsGaps) return this.#sendGap(messageId);
    this.#count();
    return this.#peer.deliverShared(frame, this.#reader.hasMore);
  }

  #send(message: Message<Uint8Array>): Promise<void> | undefined {
    const { own, source } = this.#reader;
    const payload = payloadOf(message, source.reading);
    if (payload.isInvalid && this.#reader.reportsGaps) return this.#sendGap(message.messageId);
    this.#count();
    const skipped = own?.skippedIds.length ? own.skippedIds.splice(0) : undefined;
    const isNull = (source.reportsNull && message.isNull) || undefined;
    return this.#peer.deliver(encodeDelivery(message, message.messageId.toBase64(), payload, { skipped, isNull }));
  }

  /** A client does not confirm a gap, so it takes no room in the window. */
  #sendGap(messageId: MessageId): Promise<void> | undefined {
    const moved = isNonPersistent(this.#reader.source.topic) ? [] : [messageId.toBase64()];
    const json: ReaderReportJson = { report: { gap: "INVALID_VALUE", moved } };
    return this.#peer.deliver(JSON.stringify(json));
  }

  #count(): void {
    this.#unconfirmed += 1;
    this.delivered += 1;
  }
}
