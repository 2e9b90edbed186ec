import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const main = fileURLToPath(new URL("../../src/simulation/main.ts", import.meta.url));

it("runs the fixed seeds of the simulation without a failure", { timeout: 600_000 }, async () => {
  const env = { ...process.env, PULSEWIRE_MODEL_MINUTES: undefined, PULSEWIRE_MODEL_SEEDS: undefined };
  const { stderr } = await promisify(execFile)(process.execPath, ["--import", "tsx", main], { env });
  expect(stderr).toMatch(/\b[1-9]\d+ generated programs passed/);
});
