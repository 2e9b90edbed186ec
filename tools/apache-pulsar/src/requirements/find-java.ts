import { join } from "node:path";
import type { Deadline } from "../deadline.ts";
import { LauncherError } from "../errors.ts";
import { type CommandResult, runCommand } from "../process/run-command.ts";

/** Required by Apache Pulsar 4.0. */
const minimumJavaVersion = 17;

export interface Java {
  /** The executable under `JAVA_HOME` if set, otherwise `java` on PATH. */
  readonly file: string;
  /** E.g. `17.0.15`. */
  readonly version: string;
  /** Full output of `java -version`, which distinguishes builds of the same version. */
  readonly build: string;
}

/** Extracts the version from `java -version` output, e.g. `17.0.15` or `1.8.0_402`. */
export function parseJavaVersion(output: string): string | undefined {
  return /version "([^"]+)"/u.exec(output)?.[1];
}

/** Returns 17 for `17.0.15` and 8 for `1.8.0_402`. */
export function majorJavaVersion(version: string): number {
  const [first, second] = version.split(/[._-]/u).map(Number);
  return (first === 1 ? second : first) ?? 0;
}

/** Finds Java in `JAVA_HOME` or on PATH. Throws `REQUIREMENT_MISSING` if it is missing or too old. */
export async function findJava(deadline: Deadline, env: NodeJS.ProcessEnv = process.env): Promise<Java> {
  const home = env["JAVA_HOME"];
  const fromHome = home !== undefined && home !== "";
  const file = fromHome ? join(home, "bin", process.platform === "win32" ? "java.exe" : "java") : "java";
  const where = fromHome ? `${file} (from JAVA_HOME)` : "java on PATH";
  let result: CommandResult;
  try {
    result = await runCommand(file, ["-version"], deadline);
  } catch (cause) {
    deadline.check();
    throw new LauncherError(
      "REQUIREMENT_MISSING",
      `Java ${minimumJavaVersion} or newer is needed, but ${where} cannot be run. ` +
        "Install a JDK or JRE, or set JAVA_HOME to one.",
      { cause },
    );
  }
  const version = parseJavaVersion(result.output);
  if (result.code !== 0 || version === undefined) {
    throw new LauncherError(
      "REQUIREMENT_MISSING",
      `Java ${minimumJavaVersion} or newer is needed, but ${where} did not report a version. Output: ${result.output.trim()}`,
    );
  }
  if (majorJavaVersion(version) < minimumJavaVersion) {
    throw new LauncherError(
      "REQUIREMENT_MISSING",
      `Java ${minimumJavaVersion} or newer is needed, but ${where} is ${version}. Set JAVA_HOME to a newer one.`,
    );
  }
  return { file, version, build: result.output.trim() };
}
