import type { Message } from "@pulsewire/client";
import { PROPERTIES } from "@pulsewire/client/internal";
import type { RequestCall } from "./handle-request.ts";
import { errorReply } from "./reply-writer.ts";

const REASON = "the service's instance shut down before it could finish the request";

/** Sends an error to the callers of requests that no instance will run. Never rejects. */
export function failDropped(
  messages: readonly Message<unknown>[],
  { replies, reports }: Pick<RequestCall, "replies" | "reports">,
): Promise<unknown> {
  const fail = async ({ properties }: Message<unknown>): Promise<void> => {
    const { [PROPERTIES.id]: id, [PROPERTIES.replyTo]: topic } = properties;
    if (id === undefined || topic === undefined) return;
    await replies
      .use({ topic }, (producer) => producer.send(errorReply(id, REASON)))
      .catch((error: unknown) => reports.onReplyFailed(topic, error));
  };
  return Promise.all(messages.map(fail));
}
