import type { AckSet } from "@pulsewire/protocol";
import type { Entry } from "../../storage/entry.ts";
import type { DispatchHost } from "./dispatch-source.ts";

/** Returns the number of messages left to deliver, which is the entry's cost in permits. */
export function messagesLeft(entry: Entry, ackSet: AckSet | undefined): number {
  return ackSet === undefined ? Math.max(1, entry.messageCount) : ackSet.remaining;
}

/**
 * Returns a batch's remaining messages, accounting for both committed and pending acknowledgements. Returns undefined
 * if all remain.
 */
export function ackSetToSend(host: DispatchHost, entry: Entry): AckSet | undefined {
  const { cursor, pendingAcks } = host;
  const { ledgerId, entryId } = entry.position;
  const acknowledged = cursor.ackSetOf(ledgerId, entryId);
  const pending = pendingAcks.pendingAckSet(entry.position);
  if (pending === undefined || pending.length === 0) return acknowledged;
  const set = acknowledged?.clone() ?? cursor.newAckSet(ledgerId, entryId);
  set?.ackWords(pending);
  return set;
}
