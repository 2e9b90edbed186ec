import type { Message } from "../../message.ts";
import type { EntryPosition } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { AckTracker } from "./ack-tracker.ts";
import type { AckableEntry } from "./pending-acks.ts";

/**
 * Why the client acknowledges something that the application has not: no client could read it, or the user asked for
 * it. The client's own limits, flow control and failures are never a reason. Listed in docs/reference/delivery.md.
 */
export type DiscardReason =
  // Only for a reader, whose cursor no other client uses.
  | "corrupt"
  // No client could read it.
  | "marker"
  | "compactedOut"
  | "duplicateChunk" // The producer resent the chunk or restarted its message.
  | "orphanedChunk" // An earlier chunk is no longer on the subscription.
  // The user asked for it.
  | "expiredChunk" // Also on a scalable topic's sealed segment, unless the subscription is Shared.
  | "evictedChunk"
  | "undecryptable"
  | "beforeSeekTarget"
  | "deadLetter"
  // Another subscription holds it, and the user has not asked for it.
  | "otherCopy";

/** A whole entry, one message of a batch, the chunks of a message, or a decoded message. */
type DiscardTarget<T> =
  | (EntryPosition & { readonly validationError?: number | undefined })
  | { readonly batch: AckableEntry; readonly index: number }
  | { readonly chunks: readonly EntryPosition[] }
  | { readonly message: Message<T> };

/** The only path by which the client acknowledges on its own. */
export type Discard<T = never> = (reason: DiscardReason, target: DiscardTarget<T>) => Promise<void>;

export function createDiscard<T>(
  { context, source }: PartitionContext<T>,
  acks: AckTracker,
  acknowledge: (message: Message<T>) => Promise<void>,
): Discard<T> {
  const log = (reason: DiscardReason, messageId: string): void =>
    context.logger.debug("acknowledged by the client", { topic: source.topic, messageId, reason });
  return (reason, target) => {
    if ("message" in target) {
      log(reason, target.message.messageId.toString());
      return acknowledge(target.message);
    }
    if ("chunks" in target) {
      for (const { ledger, entry } of target.chunks) log(reason, `${ledger}:${entry}`);
      return acks.acknowledgeChunks(target.chunks);
    }
    if ("batch" in target) {
      log(reason, `${target.batch.ledger}:${target.batch.entry}:${target.index}`);
      return acks.acknowledge(target.batch, target.index);
    }
    const { ledger, entry, validationError } = target;
    log(reason, `${ledger}:${entry}`);
    if (validationError === undefined) return acks.acknowledgeEntry(ledger, entry);
    return acks.acknowledgeInvalid(ledger, entry, validationError);
  };
}
