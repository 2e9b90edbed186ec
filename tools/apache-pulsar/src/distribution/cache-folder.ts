import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { packageFolder } from "../package-folder.ts";

export const pulsarVersion = "4.0.7";

/** Returns the classpath cache directory: `$PULSEWIRE_CACHE` or `~/.cache/pulsewire`. */
export function cacheFolder(env: NodeJS.ProcessEnv = process.env): string {
  const given = env["PULSEWIRE_CACHE"];
  return given === undefined || given === "" ? join(homedir(), ".cache", "pulsewire") : given;
}

export function pomFile(): string {
  return join(packageFolder(), "pom.xml");
}

/** Returns a cache directory keyed by the Pulsar version and the POM's hash. */
export async function distributionFolder(env: NodeJS.ProcessEnv = process.env): Promise<string> {
  const hash = createHash("sha256")
    .update(await readFile(pomFile()))
    .digest("hex")
    .slice(0, 12);
  return join(cacheFolder(env), `apache-pulsar-${pulsarVersion}-${hash}`);
}
