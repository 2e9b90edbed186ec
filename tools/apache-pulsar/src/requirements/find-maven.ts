import type { Deadline } from "../deadline.ts";
import { isAtLeast } from "../distribution/versions.ts";
import { LauncherError } from "../errors.ts";
import { type CommandResult, runCommand } from "../process/run-command.ts";

const minimumMavenVersion = "3.10";

export interface Maven {
  readonly file: string;
  /** E.g. `3.10.3`. */
  readonly version: string;
}

/** Extracts the version from `mvn -version` output, ignoring colour codes. */
export function parseMavenVersion(output: string): string | undefined {
  return /Apache Maven (\d+(?:\.\d+)*)/u.exec(output)?.[1];
}

/** Finds Maven on PATH. Throws `REQUIREMENT_MISSING` if it is missing or too old. */
export async function findMaven(deadline: Deadline): Promise<Maven> {
  const file = process.platform === "win32" ? "mvn.cmd" : "mvn";
  let result: CommandResult;
  try {
    result = await runCommand(file, ["-version"], deadline);
  } catch (cause) {
    deadline.check();
    throw new LauncherError(
      "REQUIREMENT_MISSING",
      `Maven ${minimumMavenVersion} or newer is needed to download Apache Pulsar, but mvn cannot be run. Install Maven and add it to PATH.`,
      { cause },
    );
  }
  const version = parseMavenVersion(result.output);
  if (result.code !== 0 || version === undefined) {
    throw new LauncherError(
      "REQUIREMENT_MISSING",
      `Maven ${minimumMavenVersion} or newer is needed, but mvn on PATH did not report a version. Output: ${result.output.trim()}`,
    );
  }
  if (!isAtLeast(version, minimumMavenVersion)) {
    throw new LauncherError(
      "REQUIREMENT_MISSING",
      `Maven ${minimumMavenVersion} or newer is needed, but mvn on PATH is ${version}.`,
    );
  }
  return { file, version };
}
