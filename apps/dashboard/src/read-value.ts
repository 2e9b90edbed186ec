import type { Message } from "@pulsewire/websocket";

/** Returns the message's value, or undefined if the topic's definition rejects it. */
export function readValue<T>(message: Message<T>): T | undefined {
  try {
    return message.value;
  } catch {
    return undefined;
  }
}
