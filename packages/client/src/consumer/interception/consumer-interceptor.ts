import type { MessageId } from "@pulsewire/protocol";
import type { Message } from "../../message.ts";
import type { Consumer } from "../consumer.ts";

/**
 * Hooks into message delivery and acknowledgement. Interceptors run in array order. Errors and rejections are logged
 * and otherwise ignored.
 */
export interface ConsumerInterceptor<T> {
  /**
   * Called just before a message is delivered to the application. Returns the message, or a replacement with the same
   * `messageId`. A replacement can be acknowledged, but `reconsumeLater` accepts only the original.
   */
  beforeConsume?(consumer: Consumer<T>, message: Message<T>): Message<T>;
  /**
   * Called for each message once `acknowledge` settles.
   *
   * @param error undefined on success
   */
  onAcknowledge?(consumer: Consumer<T>, messageId: MessageId, error: unknown): void;
  /** Called once `acknowledgeCumulative` settles. */
  onAcknowledgeCumulative?(consumer: Consumer<T>, messageId: MessageId, error: unknown): void;
  /** Called with the ids of the entries to redeliver when the negative acknowledgement delay expires. */
  onNegativeAcksSend?(consumer: Consumer<T>, messageIds: readonly MessageId[]): void;
  /** Called with the ids of the entries to redeliver when the ack timeout expires. */
  onAckTimeoutSend?(consumer: Consumer<T>, messageIds: readonly MessageId[]): void;
  /** Called once when the consumer is closed by `close()`. */
  close?(): void;
}
