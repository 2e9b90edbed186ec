import { ReceivedMessage } from "../../consumer/receiving/received-message.ts";
import type { Message } from "../../message.ts";
import type { PROPERTIES } from "./properties.ts";

/** Reads one of Pulsewire's own properties. An event has none of them, so its other properties need not be decoded. */
export function readProperty(
  message: Message<unknown>,
  name: (typeof PROPERTIES)[keyof typeof PROPERTIES],
): string | undefined {
  const isAbsent = ReceivedMessage.isReceived(message) && ReceivedMessage.lacksProperty(message, name);
  return isAbsent ? undefined : message.properties[name];
}
