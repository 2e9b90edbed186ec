import type { ReceivedMessage } from "../../consumer/receiving/received-message.ts";
import type { Message } from "../../message.ts";
import { receivedEntryOf } from "./job.ts";

/** Returns a received message as the application sees it, which hides a detour through the retry topic. */
export function asPublished(received: Message<unknown>): Message<unknown> {
  return receivedEntryOf(received).source.restore?.(received as ReceivedMessage<unknown>) ?? received;
}
