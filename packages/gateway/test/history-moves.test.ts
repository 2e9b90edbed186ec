import { MessageId, type ReaderEvents } from "@pulsewire/client";
import { silentLogger, TypedEmitter } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { toFloor } from "../src/readers/floor-id.ts";
import { HistoryMoves } from "../src/readers/history-moves.ts";

it("moves a changed partition, restarts an empty one and keeps the others", async () => {
  const reader = new TypedEmitter<ReaderEvents>(silentLogger);
  const moves = new HistoryMoves(reader);
  const [resumesAfter, kept] = [new MessageId(2, 5, 0), new MessageId(9, 1, 2)];
  const positions = new Map(
    [new MessageId(7, 1, 0), toFloor(new MessageId(8, 3, 1)), kept, new MessageId(6, -1, 3)].entries(),
  );
  reader.emit("historyChange", { topic: "persistent://public/default/t-partition-0", subscription: "s", resumesAfter });
  reader.emit("stateChange", { state: "ready" });
  await moves.complete;
  moves.applyTo(positions, false);
  expect([...positions.values()]).toEqual([resumesAfter, kept]);
});
