import type { Resolved } from "@pulsewire/protocol/internal";
import type { OptionReader } from "../../options/option-reader.ts";

/** Limits on compressed and chunked messages, for consumers and readers. */
export interface MessageLimits {
  /**
   * Maximum size of a message or batch after decompression. Default 256 MiB, at least 1. A larger one stays on the
   * subscription and is reported by the `unreadableMessage` event.
   */
  readonly maxDecompressedSizeBytes?: number | undefined;
  /**
   * Maximum number of chunked messages being assembled at once, per partition. Beyond it the oldest is evicted, and
   * redelivered to a consumer later. Default 1000, or 10 with `autoAckOldestChunkedMessageOnQueueFull`; at least 1.
   *
   * To a reader, it is unreadable. On Exclusive and Failover, the redelivery waits until another chunked message is
   * complete, unreadable or overdue. With expiry turned off, that can take until the next reconnect.
   */
  readonly maxPendingChunkedMessages?: number | undefined;
  /** Maximum total size of those messages. The newest one is never evicted. Default 1 GiB, at least 1. */
  readonly maxPendingChunkedMessagesBytes?: number | undefined;
  /** Default false. Acknowledges an evicted chunked message, which loses it. */
  readonly autoAckOldestChunkedMessageOnQueueFull?: boolean | undefined;
  /**
   * Milliseconds without a new chunk after which an incomplete message is overdue. It is acknowledged one more period
   * later, but only once the consumer has read everything published by then. Default 60 000; 0 disables expiry.
   */
  readonly expireTimeOfIncompleteChunkedMessageMs?: number | undefined;
}

export function readMessageLimits(read: OptionReader): Resolved<MessageLimits> {
  const autoAck = read.boolean("autoAckOldestChunkedMessageOnQueueFull", false);
  return {
    maxDecompressedSizeBytes: read.integer("maxDecompressedSizeBytes", { default: 256 * 1024 ** 2, min: 1 }),
    // Java's 10 would reorder the messages of eleven producers. Memory has its own limit here.
    maxPendingChunkedMessages: read.integer("maxPendingChunkedMessages", { default: autoAck ? 10 : 1000, min: 1 }),
    maxPendingChunkedMessagesBytes: read.integer("maxPendingChunkedMessagesBytes", { default: 1024 ** 3, min: 1 }),
    autoAckOldestChunkedMessageOnQueueFull: autoAck,
    expireTimeOfIncompleteChunkedMessageMs: read.integer("expireTimeOfIncompleteChunkedMessageMs", {
      default: 60_000,
      min: 0,
    }),
  };
}
