import { originOf } from "../../consumer/dead-letter/publication.ts";
import type { ReceivedMessage } from "../../consumer/receiving/received-message.ts";
import type { Message } from "../../message.ts";
import { receivedEntryOf } from "./job.ts";

/** Returns a received message as the application sees it: a copy from the retry topic looks like its original. */
export function asPublished(received: Message<unknown>): Message<unknown> {
  return receivedEntryOf(received).source.restore?.(received as ReceivedMessage<unknown>) ?? received;
}

/** Returns the topic and id with which a received message was published. Together, they name one stored message. */
export function publishedPlaceOf(received: Message<unknown>): Pick<Message<unknown>, "topic" | "messageId"> {
  const { topic, messageId } = receivedEntryOf(received).source.restore === undefined ? received : originOf(received);
  return { topic, messageId };
}
