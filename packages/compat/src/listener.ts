import type { Logger, Message as NativeMessage } from "@pulsewire/client";
import { type Message, toMessage } from "./message.ts";

/**
 * Adapts a listener for @pulsewire/client. As in the official client, its errors are only logged: the message is
 * neither acknowledged nor negatively acknowledged.
 *
 * @param toOwner returns the wrapper for a native consumer or reader
 */
export function toNativeListener<N extends { readonly topic: string }, O>(
  listener: (message: Message, owner: O) => unknown,
  toOwner: (native: N) => O,
  logger: Logger,
): (message: NativeMessage<Uint8Array>, native: N) => Promise<void> {
  return async (message, native) => {
    try {
      await listener(toMessage(message), toOwner(native));
    } catch (error) {
      logger.error("Message listener error in processing message", { topic: native.topic, error });
    }
  };
}
