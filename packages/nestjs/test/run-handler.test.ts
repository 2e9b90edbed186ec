import { RunningCall } from "@pulsewire/client/internal";
import { of } from "rxjs";
import { expect, it } from "vitest";
import { runHandler } from "../src/calls/run-handler.ts";
import type { PulsarContext } from "../src/index.ts";

it.each([
  ["a value", 1],
  ["an Observable", of(1)],
])("rejects if %s cannot be passed on", async (_, result) => {
  const onValue = (): boolean => {
    throw new Error("no reply");
  };
  const running = runHandler(async () => result, undefined, {} as PulsarContext, new RunningCall(0), onValue);
  await expect(running).rejects.toThrow("no reply");
});
