import type { MessageId, MessageMetadata } from "@pulsewire/protocol";

/** A stored message, unbatched and decompressed. */
export interface InspectedMessage {
  readonly messageId: MessageId;
  /** The topic or partition that stores the message. */
  readonly topic: string;
  /** The decompressed payload. Encrypted payloads and individual chunks are returned exactly as they were sent. */
  readonly payload: Buffer;
  /** The payload as UTF-8. */
  readonly text: string;
  /** False if the message has a null value. */
  readonly hasValue: boolean;
  /** The message key, if any. Binary keys are base64-encoded; see `keyBytes`. */
  readonly key: string | undefined;
  readonly keyBytes: Buffer | undefined;
  readonly orderingKey: Buffer | undefined;
  readonly properties: Readonly<Record<string, string>>;
  readonly producerName: string;
  readonly sequenceId: bigint;
  /** Epoch milliseconds. */
  readonly publishTimeMs: number;
  /** Epoch milliseconds, or undefined if the producer did not set it. */
  readonly eventTimeMs: number | undefined;
  /** Epoch milliseconds, or undefined if delivery is not delayed. */
  readonly deliverAtMs: number | undefined;
  readonly isEncrypted: boolean;
  /** The containing entry's metadata, as published. */
  readonly entryMetadata: MessageMetadata;
}
