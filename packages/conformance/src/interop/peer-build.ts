import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rename, rm } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { report } from "../run/environment.ts";

/** Contains the source code of the peer programs. */
export const interopFolder: string = fileURLToPath(new URL("../../interop", import.meta.url));

export interface PeerCommand {
  readonly command: string;
  readonly args: readonly string[];
}

/** Returns the cache folder for built peers. */
function cacheFolder(): string {
  return process.env["PULSEWIRE_CACHE"] || join(homedir(), ".cache", "pulsewire");
}

/**
 * Returns the build folder of a peer, named after a hash of its sources. Calls `build` unless a complete build is
 * cached.
 *
 * @param place `final` builds in place, for output that cannot be moved (a Python virtual environment)
 */
export async function cachedBuild(
  peer: string,
  sources: readonly string[],
  build: (folder: string) => Promise<void>,
  place: "moved" | "final" = "moved",
): Promise<string> {
  const hash = createHash("sha256");
  for (const source of sources) hash.update(await readFile(join(interopFolder, source)));
  const folder = join(cacheFolder(), `interop-${peer}-${hash.digest("hex").slice(0, 12)}`);
  const mark = join(folder, "built");
  if (existsSync(mark)) return folder;
  report(`building the ${peer} peer in ${folder} (once)`);
  const target = place === "final" ? folder : `${folder}.${String(process.pid)}`;
  await rm(target, { recursive: true, force: true });
  await mkdir(target, { recursive: true });
  await build(target);
  await mkdir(join(target, "built"));
  if (target !== folder) {
    await rename(target, folder).catch((error: unknown) => {
      // Another test file may have finished the same build first, and be using it.
      if (!existsSync(mark)) throw error;
      return rm(target, { recursive: true });
    });
  }
  report(`built the ${peer} peer`);
  return folder;
}

/** Runs a program and resolves with its stdout. On failure, rejects with the tail of its output. */
export async function run(command: string, args: readonly string[], cwd: string): Promise<string> {
  const child = spawn(command, args, { cwd, stdio: ["ignore", "pipe", "pipe"] });
  let output = "";
  let all = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    output += text;
    all += text;
  });
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    all += text;
  });
  const code = await new Promise<number | string>((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (exitCode, signal) => resolve(exitCode ?? signal ?? "unknown"));
  });
  if (code !== 0) {
    throw new Error(`${command} ${args.join(" ")} exited with ${String(code)}:\n${all.slice(-4000)}`);
  }
  return output;
}
