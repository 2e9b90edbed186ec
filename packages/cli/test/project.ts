import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";

const CLI = fileURLToPath(new URL("../bin/pulsewire.mjs", import.meta.url));

/** Ends a cluster file. */
export const EXPORT = 'export default { api: { topic: "orders", actions: ["produce"] } };';

/** Writes the files to a temporary folder, and returns its path. */
export function createProject(files: Readonly<Record<string, string | Buffer>>): string {
  const folder = mkdtempSync(join(tmpdir(), "Zoë's (project) "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Runs `plan --offline`. `stderr` includes what the file prints. */
export function plan(cwd: string, file: string, ...nodeFlags: string[]): Promise<{ code: unknown; stderr: string }> {
  const env = { ...process.env, XDG_CONFIG_HOME: cwd, PULSAR_CLIENT_CONF: "" };
  return new Promise((resolve) => {
    execFile(process.execPath, [...nodeFlags, CLI, "plan", file, "--offline"], { cwd, env }, (error, _, stderr) =>
      resolve({ code: error?.code ?? 0, stderr }),
    );
  });
}
