import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const scenarios = fileURLToPath(new URL("./redelivery-scenarios.ts", import.meta.url));

it("starts no second series of retries when a batch returns", { timeout: 120_000 }, async () => {
  const { stderr } = await promisify(execFile)(process.execPath, ["--import", "tsx", scenarios]);
  expect(stderr).toContain("all scenarios ran");
});
