import { MessageId } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { unacknowledgedBefore } from "../src/seek-loss.ts";

describe("unacknowledgedBefore", () => {
  const ledger = (ledgerId: number, entries: number) => ({ ledgerId, entries, size: 0 });
  const stats = { lastConfirmedEntry: "9:3", ledgers: [ledger(5, 4), ledger(7, 2), ledger(9, 0)] };

  it.each([
    ["a position at the cursor", "5:1", "[]", "5:2", 0],
    ["a position behind the cursor", "7:0", "[(9:0..9:1]]", "5:2", 0],
    ["the broker's position for the start", "5:-1", "[]", "-1:-1", 0],
    ["several ledgers", "5:1", "[]", "9:2", 6],
    ["a cursor in a deleted ledger", "3:8", "[]", "7:1", 5],
    ["acknowledged ranges on both sides", "5:-1", "[(5:0..5:2],(9:1..9:3]]", "7:0", 2],
    ["a range around the position", "5:-1", "[(5:2..9:1]]", "7:1", 3],
    ["a position between ledgers", "5:-1", "[]", "6:50", 4],
    ["a position after the end", "5:1", "[(9:-1..9:0]]", "40:0", 7],
  ])("handles %s", (_, markDeletePosition, individuallyDeletedMessages, position, expected) => {
    const cursor = { markDeletePosition, individuallyDeletedMessages };
    expect(unacknowledgedBefore(stats, cursor, MessageId.parse(position))).toBe(expected);
  });
});
