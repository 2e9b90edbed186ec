import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect } from "vitest";
import { scenariosOf } from "../../src/requests/seeds.ts";

const program = fileURLToPath(new URL("../../src/simulation/requests.ts", import.meta.url));

export async function simulateRequests(seeds: string, ...flags: string[]): Promise<void> {
  const args = ["--no-warnings", "--import=tsx", program, seeds, ...flags];
  const { stdout } = await promisify(execFile)(process.execPath, args, { maxBuffer: Infinity }).catch((error) =>
    expect.fail(`${error.stdout}\n${error.message}`),
  );
  expect(stdout).toContain(`${scenariosOf(seeds).length} seeds passed`);
}
