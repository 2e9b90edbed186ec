import { MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import { Cursor } from "../src/messages/cursor.ts";

const cursor = new Cursor({
  markDeletePosition: "3:1",
  individuallyDeletedMessages: "[(3:5..3:9],(5:-1..5:2],(5:4..8:2]]",
});

it.each(["2:7", "3:1", "3:6", "3:9", "5:0:-1:4", "5:5", "6:0", "8:2", "3:9:-1;3:11:-1"])(
  "finds %s acknowledged",
  (id) => {
    expect(cursor.hasAcknowledged(MessageId.parse(id))).toBe(true);
  },
);

it.each(["3:2", "3:5", "3:10", "5:3", "5:4", "8:3", "3:2:-1;3:4:-1"])("finds %s unacknowledged", (id) => {
  expect(cursor.hasAcknowledged(MessageId.parse(id))).toBe(false);
});
