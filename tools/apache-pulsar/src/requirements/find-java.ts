import { join } from "node:path";
import type { Deadline } from "../deadline.ts";
import { LauncherError } from "../errors.ts";
import { runCommand } from "../process/run-command.ts";

const minimumJavaVersion = 25;
const executable = join("bin", process.platform === "win32" ? "java.exe" : "java");

export interface Java {
  /** The executable's path, or `java` for the one on PATH. */
  readonly file: string;
  /** E.g. `25.0.3`. */
  readonly version: string;
  /** Full output of `java -version`, which distinguishes builds of the same version. */
  readonly build: string;
}

/** Extracts the version from `java -version` output, e.g. `25.0.3` or `1.8.0_402`. */
export function parseJavaVersion(output: string): string | undefined {
  return /version "([^"]+)"/u.exec(output)?.[1];
}

/** Returns 25 for `25.0.3` and 8 for `1.8.0_402`. */
export function majorJavaVersion(version: string): number {
  const [first, second] = version.split(/[._-]/u).map(Number);
  return (first === 1 ? second : first) ?? 0;
}

/** Returns the first Java that is new enough, from `JAVA_HOME` or PATH. Throws `REQUIREMENT_MISSING` if there is none. */
export async function findJava(deadline: Deadline, env: NodeJS.ProcessEnv = process.env): Promise<Java> {
  const rejected: string[] = [];
  for (const [file, label] of candidates(env)) {
    const result = await runCommand(file, ["-version"], deadline).catch(() => undefined);
    deadline.check();
    const build = result?.output.trim();
    const version = result?.code === 0 ? parseJavaVersion(result.output) : undefined;
    if (build === undefined) rejected.push(`${label} cannot be run`);
    else if (version === undefined) rejected.push(`${label} did not report a version: ${build}`);
    else if (majorJavaVersion(version) < minimumJavaVersion) rejected.push(`${label} is ${version}`);
    else return { file, version, build };
  }
  throw new LauncherError(
    "REQUIREMENT_MISSING",
    `Java ${minimumJavaVersion} or newer is needed, but ${rejected.join("; ")}. Install one, or set JAVA_HOME.`,
  );
}

function* candidates(env: NodeJS.ProcessEnv): Generator<readonly [file: string, label: string]> {
  const home = env["JAVA_HOME"];
  if (home) yield [join(home, executable), `${join(home, executable)} (from JAVA_HOME)`];
  yield ["java", "java on PATH"];
}
