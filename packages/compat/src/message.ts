import type { Message as NativeMessage } from "@pulsewire/client";
import { type EncryptionContext, toEncryptionContext } from "./encryption-context.ts";
import { Handles } from "./handles.ts";
import { findNativeId, type MessageId, toMessageId } from "./message-id.ts";

const handles: Handles<Message, NativeMessage<Uint8Array>> = new Handles("Message");

/** A received message, or an outgoing message passed to a {@link MessageRouter}. */
export class Message {
  /** Returns the full name of the topic or partition. Empty for an outgoing message. */
  getTopicName(): string {
    return handles.of(this).topic;
  }

  /** Returns the properties set by the producer. */
  getProperties(): { [key: string]: string } {
    return { ...handles.of(this).properties };
  }

  /** Returns a copy of the payload. */
  getData(): Buffer {
    const { data } = handles.of(this);
    // Bypass Node's pool: with the official client, `.buffer` contains only the payload.
    const copy = Buffer.allocUnsafeSlow(data.length);
    data.copy(copy);
    return copy;
  }

  getMessageId(): MessageId {
    return toMessageId(handles.of(this).messageId);
  }

  /** Returns the publish time in epoch milliseconds. */
  getPublishTimestamp(): number {
    return handles.of(this).publishTime;
  }

  /** Returns the event time in epoch milliseconds, or 0 if unset. */
  getEventTimestamp(): number {
    return handles.of(this).eventTime ?? 0;
  }

  /** Returns how often consumers requested redelivery on Shared or KeyShared, otherwise 0. Crashes are not counted. */
  getRedeliveryCount(): number {
    return handles.of(this).redeliveryCount;
  }

  /** Returns the key, or an empty string if unset. Binary keys are base64-encoded. */
  getPartitionKey(): string {
    return handles.of(this).key ?? "";
  }

  /** Returns the ordering key, or an empty string if unset. */
  getOrderingKey(): string {
    return handles.of(this).orderingKey?.toString("utf8") ?? "";
  }

  getProducerName(): string {
    return handles.of(this).producerName;
  }

  /** Returns whether the message was replicated from another cluster. */
  isReplicated(): boolean {
    return this.getReplicatedFrom() !== "";
  }

  /** Returns the source cluster, or an empty string if the message was published locally. */
  getReplicatedFrom(): string {
    return handles.of(this).replicatedFrom ?? "";
  }

  /** Returns the encryption parameters, or null if the message was not encrypted. */
  getEncryptionContext(): EncryptionContext | null {
    const context = handles.of(this).encryptionContext;
    return context === undefined ? null : toEncryptionContext(context);
  }
}

export function toMessage(message: NativeMessage<Uint8Array>): Message {
  return handles.attach(new Message(), message);
}

/** Unwraps a message for acknowledgement, falling back to its id. */
export function toAcknowledgeable(message: Message): NativeMessage<Uint8Array> {
  const native = handles.find(message) ?? findNativeId((message as Partial<Message> | undefined)?.getMessageId?.());
  // Invalid values pass through, so that the consumer can describe them in its error.
  return (native ?? message) as NativeMessage<Uint8Array>;
}
