import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import type { Deadline } from "../deadline.ts";
import { cacheFolder } from "../distribution/cache-folder.ts";
import { type PulsarVersion, releases } from "../distribution/versions.ts";
import { LauncherError } from "../errors.ts";
import { runCommand } from "../process/run-command.ts";

const executable = join("bin", process.platform === "win32" ? "java.exe" : "java");

export interface Java {
  /** The executable's path, or `java` for the one on PATH. */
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

/**
 * Returns the first Java that runs a Pulsar version: from `JAVA_HOME`, PATH or a subfolder of `folders`. Throws
 * `REQUIREMENT_MISSING`, with what it found, if there is none.
 */
export async function findJava(
  pulsar: PulsarVersion,
  deadline: Deadline,
  env: NodeJS.ProcessEnv = process.env,
  folders: readonly string[] = jdkFolders(env),
): Promise<Java> {
  const minimum = releases[pulsar].java;
  const rejected: string[] = [];
  for await (const [file, label] of candidates(env, folders)) {
    const result = await runCommand(file, ["-version"], deadline).catch(() => undefined);
    deadline.check();
    const build = result?.output.trim();
    const version = result?.code === 0 ? parseJavaVersion(result.output) : undefined;
    if (build === undefined) rejected.push(`${label} cannot be run`);
    else if (version === undefined) rejected.push(`${label} did not report a version: ${build}`);
    else if (majorJavaVersion(version) < minimum) rejected.push(`${label} is ${version}`);
    else return { file, version, build };
  }
  throw new LauncherError(
    "REQUIREMENT_MISSING",
    `Java ${minimum} or newer is needed for Apache Pulsar ${pulsar}, but ${rejected.join("; ")}. Install one, or set JAVA_HOME.`,
  );
}

/** Returns where Linux packages, macOS installers, SDKMAN, IntelliJ and `.ci/run` put JDKs. */
function jdkFolders(env: NodeJS.ProcessEnv): readonly string[] {
  return [
    "/usr/lib/jvm",
    "/Library/Java/JavaVirtualMachines",
    join(homedir(), ".sdkman", "candidates", "java"),
    join(homedir(), ".jdks"),
    cacheFolder(env),
  ];
}

async function* candidates(
  env: NodeJS.ProcessEnv,
  folders: readonly string[],
): AsyncGenerator<readonly [file: string, label: string]> {
  const home = env["JAVA_HOME"];
  if (home) yield [join(home, executable), `${join(home, executable)} (from JAVA_HOME)`];
  yield ["java", "java on PATH"];
  for (const folder of folders) {
    for (const name of (await readdir(folder).catch((): string[] => [])).sort()) {
      const files = [join(folder, name, executable), join(folder, name, "Contents", "Home", executable)];
      for (const file of files) if (existsSync(file)) yield [file, file];
    }
  }
}
