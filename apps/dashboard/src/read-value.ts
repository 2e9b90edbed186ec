import type { Message } from "@pulsewire/websocket";

/** Returns the message's value, or undefined if the schema can't decode it. */
export function readValue<T>(message: Message<T>): T | undefined {
  try {
    return message.value;
  } catch {
    return undefined;
  }
}
