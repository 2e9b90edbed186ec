import { format } from "node:util";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { OperatorLog } from "../../src/faults/operator-log.ts";

it("prints a thrown error with its stack, but without a caller's control characters", () => {
  const printed: string[] = [];
  const log = new OperatorLog("the test", { ...silentLogger, error: (...parts) => printed.push(format(...parts)) });
  log.callbackFailure("authorize", new Error("no user \u001b[2J\n    at forged"));
  expect(printed[0]).toContain("operator-log.test.ts");
  expect(printed[0]).not.toContain("\u001b");
  expect(printed[0]).not.toMatch(/^\s*at forged/m);
});
