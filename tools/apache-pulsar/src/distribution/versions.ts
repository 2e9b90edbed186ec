import { readFileSync } from "node:fs";
import { join } from "node:path";
import { LauncherError } from "../errors.ts";
import { packageFolder } from "../package-folder.ts";

/** The Maven file of each release line. Its `pulsar.version` is the release that the tests use. */
const poms: ReadonlyMap<string, string> = new Map([
  ["4.0", "pom.xml"],
  ["4.2", "pom-4.2.xml"],
  ["5.0", "pom-5.xml"],
]);

export const releaseLines: readonly string[] = [...poms.keys()];

export const defaultLine = "4.0";

export interface VersionOption {
  /**
   * A release line (`4.0`, `4.2` or `5.0`) for its pinned release, or one of its releases, such as `5.0.1`. Default:
   * `$PULSEWIRE_PULSAR_VERSION`, or else `4.0`.
   */
  readonly version?: string | undefined;
}

/** Returns the release for the given version, the one in the environment or the default. Throws `INVALID_OPTION`. */
export function chooseVersion(given?: string, env: NodeJS.ProcessEnv = process.env): string {
  const version = given ?? (env["PULSEWIRE_PULSAR_VERSION"] || defaultLine);
  const pom = pomFile(version, given === undefined ? "PULSEWIRE_PULSAR_VERSION" : "version");
  if (!poms.has(version)) return version;
  const pinned = /<pulsar\.version>(.+?)</u.exec(readFileSync(pom, "utf8"))?.[1];
  if (pinned === undefined) throw new Error(`${pom} has no pulsar.version`);
  return pinned;
}

/** Returns the Maven file of a release line or a release. Throws `INVALID_OPTION`, which names `source`. */
export function pomFile(version: string, source = "version"): string {
  const pom = poms.get(/^(\d+\.\d+)(?:\.\d+)?$/u.exec(version)?.[1] ?? "");
  if (pom !== undefined) return join(packageFolder(), pom);
  const known = releaseLines.join(", ");
  throw new LauncherError("INVALID_OPTION", `${source} must be one of ${known} or a release of one, was "${version}"`);
}

/** Compares two dot-separated version numbers. Ignores a suffix such as `-SNAPSHOT`. */
export function isAtLeast(version: string, minimum: string): boolean {
  const given = version.split(".").map((part) => Number.parseInt(part, 10));
  for (const [index, wanted] of minimum.split(".").map(Number).entries()) {
    const part = given[index] ?? 0;
    if (part !== wanted) return part > wanted;
  }
  return true;
}
