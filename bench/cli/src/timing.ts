import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

export const BIN: string = join(
  dirname(createRequire(import.meta.url).resolve("@pulsewire/cli/package.json")),
  "bin/pulsewire.mjs",
);

/** Runs Node with these arguments. */
export async function timeMs(args: readonly string[]): Promise<number> {
  const startedMs = performance.now();
  const [code] = await once(spawn(process.execPath, args, { stdio: ["ignore", "ignore", "inherit"], env: {} }), "exit");
  if (code !== 0) throw new Error(`node ${args.join(" ")} exited with ${code}`);
  return performance.now() - startedMs;
}
