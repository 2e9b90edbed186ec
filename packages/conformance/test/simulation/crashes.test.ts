// @module-tag long
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const scenarios = fileURLToPath(new URL("./crash-scenarios.ts", import.meta.url));

it("counts crashes in a fleet of workers or NestJS handlers", { timeout: 120_000 }, async () => {
  const { stderr } = await promisify(execFile)(process.execPath, ["--import", "tsx", scenarios]);
  expect(stderr).toContain("all scenarios ran");
});
