import { LauncherError } from "../errors.ts";

export type PulsarVersion = "4.0.7" | "4.2.4" | "5.0.1";

/** The Maven file that resolves each version's classpath. */
export const poms: Readonly<Record<PulsarVersion, string>> = {
  "4.0.7": "pom.xml",
  "4.2.4": "pom-4.2.xml",
  "5.0.1": "pom-5.xml",
};

/** The default version. */
export const pulsarVersion: PulsarVersion = "4.0.7";

export interface VersionOption {
  /** `4.0.7`, `4.2.4` or `5.0.1`. Default: `$PULSEWIRE_PULSAR_VERSION`, or else `4.0.7`. */
  readonly version?: string | undefined;
}

/** Returns the given version, the one in the environment or the default. Throws `INVALID_OPTION` for an unknown one. */
export function chooseVersion(given?: string, env: NodeJS.ProcessEnv = process.env): PulsarVersion {
  const version = given ?? (env["PULSEWIRE_PULSAR_VERSION"] || pulsarVersion);
  if (Object.hasOwn(poms, version)) return version as PulsarVersion;
  const name = given === undefined ? "PULSEWIRE_PULSAR_VERSION" : "version";
  const known = Object.keys(poms).join(", ");
  throw new LauncherError("INVALID_OPTION", `${name} must be one of ${known}, was "${version}"`);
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
