import type { Message as NativeMessage } from "@pulsewire/client";
import { type EncryptionContext, toEncryptionContext } from "./encryption-context.ts";
import { Handles } from "./handles.ts";
import { findNativeId, type MessageId, toMessageId } from "./message-id.ts";

const handles: Handles<Message, NativeMessage<Uint8Array>> = new Handles("Message");

/** A message that was received; or, in the hands of a {@link MessageRouter}, one that is to be sent. */
export class Message {
  /** Full name of the topic; of its partition, where it has partitions. Empty before it is sent. */
  getTopicName(): string {
    return handles.of(this).topic;
  }

  /** What the producer attached. */
  getProperties(): { [key: string]: string } {
    return { ...handles.of(this).properties };
  }

  /** The payload, in memory of its own. */
  getData(): Buffer {
    const { data } = handles.of(this);
    // Not from Node's pool: the `buffer` of what the official client gives has nothing else in it.
    const copy = Buffer.allocUnsafeSlow(data.length);
    data.copy(copy);
    return copy;
  }

  getMessageId(): MessageId {
    return toMessageId(handles.of(this).messageId);
  }

  /** When the producer sent it: milliseconds since 1970. */
  getPublishTimestamp(): number {
    return handles.of(this).publishTime;
  }

  /** When what it tells of happened: milliseconds since 1970; 0 if the producer said nothing. */
  getEventTimestamp(): number {
    return handles.of(this).eventTime ?? 0;
  }

  /** Redeliveries that consumers requested on Shared or KeyShared, otherwise 0. A crash is not counted. */
  getRedeliveryCount(): number {
    return handles.of(this).redeliveryCount;
  }

  /** Empty without a key; for a key that was given as bytes their base64 form. */
  getPartitionKey(): string {
    return handles.of(this).key ?? "";
  }

  /** Empty if the producer gave none. */
  getOrderingKey(): string {
    return handles.of(this).orderingKey?.toString("utf8") ?? "";
  }

  getProducerName(): string {
    return handles.of(this).producerName;
  }

  /** Whether it comes from another cluster. */
  isReplicated(): boolean {
    return this.getReplicatedFrom() !== "";
  }

  /** The cluster that it comes from; empty for one published here. */
  getReplicatedFrom(): string {
    return handles.of(this).replicatedFrom ?? "";
  }

  /** How it was encrypted; null if it was not. */
  getEncryptionContext(): EncryptionContext | null {
    const context = handles.of(this).encryptionContext;
    return context === undefined ? null : toEncryptionContext(context);
  }
}

/** The message as the application gets it. */
export function toMessage(message: NativeMessage<Uint8Array>): Message {
  return handles.attach(new Message(), message);
}

/** What a consumer acknowledges for a message that the application gives: the message behind it, or else its id. */
export function toAcknowledgeable(message: Message): NativeMessage<Uint8Array> {
  const native = handles.find(message) ?? findNativeId((message as Partial<Message> | undefined)?.getMessageId?.());
  // Whatever else it is, the consumer refuses it with an error that says what it was.
  return (native ?? message) as NativeMessage<Uint8Array>;
}
