// @module-tag long
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const scenarios = fileURLToPath(new URL("./fleet-scenarios.ts", import.meta.url));

it("moves work to the other instances after a deploy, a rollback or a scale-up", { timeout: 120_000 }, async () => {
  const { stderr } = await promisify(execFile)(process.execPath, ["--import", "tsx", scenarios]);
  expect(stderr).toContain("all scenarios ran");
});
