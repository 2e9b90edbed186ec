import type { Message } from "@pulsewire/websocket";

/** Returns the message's value, or undefined if it is null or the topic's definition rejects it. */
export function readValue<T>(message: Message<T>): T | undefined {
  try {
    return message.value ?? undefined;
  } catch {
    return undefined;
  }
}
