import type { MessageIdData } from "@pulsewire/protocol";
import { EARLIEST, LATEST, type Position } from "../position/position.ts";

/** Converts a message id to a position, clamping ids outside the safe integer range. */
export function toPosition({ ledgerId, entryId }: Pick<MessageIdData, "ledgerId" | "entryId">): Position {
  if (typeof ledgerId === "bigint") return ledgerId < 0n ? EARLIEST : LATEST;
  if (typeof entryId === "bigint") {
    return { ledgerId, entryId: entryId < 0n ? -1 : Number.MAX_SAFE_INTEGER };
  }
  return { ledgerId, entryId };
}
