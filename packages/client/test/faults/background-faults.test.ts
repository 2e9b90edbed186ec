import { silentLogger } from "@pulsewire/protocol/internal";
import { afterEach, expect, it, vi } from "vitest";
import { AuthorizationError, ConnectError } from "../../src/errors.ts";
import { createEmitter, reportFailedRenewal, reportIfRefused } from "../../src/faults/background-faults.ts";

afterEach(() => vi.restoreAllMocks());

function watchWarnings(): () => unknown[] {
  const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  return () => warn.mock.calls.map(([text]) => text);
}

it("prints what an event listener throws without a logger", async () => {
  const warnings = watchWarnings();
  const emitter = createEmitter<{ change: number }>(silentLogger);
  emitter.on("change", () => Promise.reject(new Error("a bug")));
  emitter.emit("change", 1);
  await expect.poll(warnings).toEqual(['a "change" listener failed: a bug']);
});

it("prints a refusal with its remedy without a logger, but not an outage", () => {
  const warnings = watchWarnings();
  for (const error of [new ConnectError("down"), new AuthorizationError("denied")]) {
    reportIfRefused(silentLogger, "failed to update partitions", "orders", { error });
  }
  expect(warnings()).toEqual([expect.stringMatching(/^failed to update partitions \(orders\): denied; grant /)]);
});

it("prints a failed renewal once without a logger", () => {
  const warnings = watchWarnings();
  for (const _ of [1, 2]) reportFailedRenewal(silentLogger, "failed to refresh", { error: new Error("no file") });
  expect(warnings()).toEqual(["failed to refresh: no file"]);
});
