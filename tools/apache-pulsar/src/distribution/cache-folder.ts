import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { pomFile } from "./versions.ts";

/** Returns the cache directory: `$PULSEWIRE_CACHE` or `~/.cache/pulsewire`. */
export function cacheFolder(env: NodeJS.ProcessEnv = process.env): string {
  const given = env["PULSEWIRE_CACHE"];
  return given === undefined || given === "" ? join(homedir(), ".cache", "pulsewire") : given;
}

/** Returns a cache directory keyed by the Pulsar version and the POM's hash. */
export async function distributionFolder(version: string): Promise<string> {
  const hash = createHash("sha256")
    .update(await readFile(pomFile(version)))
    .digest("hex")
    .slice(0, 12);
  return join(cacheFolder(), `apache-pulsar-${version}-${hash}`);
}
