import type { Logger, Message as NativeMessage, PulsarClient } from "@pulsewire/client";
import { type Message, toMessage } from "./message.ts";
import { type Source, untilListenerTurn } from "./own-turn.ts";

/**
 * Adapts a listener for @pulsewire/client. As in the official client, its errors are only logged: the message is
 * neither acknowledged nor negatively acknowledged.
 *
 * @param toOwner returns the wrapper for a native consumer or reader
 */
export function toNativeListener<N extends Source, O>(
  listener: (message: Message, owner: O) => unknown,
  toOwner: (native: N) => O,
  client: PulsarClient,
  logger: Logger,
): (message: NativeMessage<Uint8Array>, native: N) => Promise<void> {
  return async (message, native) => {
    if (!(await untilListenerTurn(client, native))) return;
    try {
      await listener(toMessage(message), toOwner(native));
    } catch (error) {
      logger.error("Message listener error in processing message", { topic: native.topic, error });
    }
  };
}
