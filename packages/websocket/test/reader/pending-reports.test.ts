import { systemClock } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { PendingReports } from "../../src/reader/pending-reports.ts";
import { ReadPosition } from "../../src/reader/read-position.ts";

it("holds one report for each run of invalid values while the application does not read", () => {
  const position = new ReadPosition("earliest");
  const reached = vi.spyOn(position, "reached").mockImplementation(() => {});
  const reports = new PendingReports(position, systemClock, () => {});
  for (const queued of [1, 1, 1, 2, 2]) reports.add({ gap: "INVALID_VALUE", moved: [`after ${queued}`] }, queued);
  reports.onTaken();
  reports.onTaken();
  expect(reached.mock.calls).toEqual([["after 1"], ["after 2"]]);
});
