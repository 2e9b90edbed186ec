import { access, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import type { Deadline } from "../deadline.ts";
import { LauncherError } from "../errors.ts";
import { withLockFile } from "../files/lock-file.ts";
import { runCommand } from "../process/run-command.ts";
import { findMaven } from "../requirements/find-maven.ts";
import { distributionFolder } from "./cache-folder.ts";
import { DownloadProgress } from "./download-progress.ts";
import { pomFile } from "./versions.ts";

export type ProgressListener = (line: string) => void;

/** The proxy's jars are in a Maven profile, so that only its users download them. */
type Component = "broker" | "proxy";

const fileNames: Readonly<Record<Component, string>> = { broker: "classpath", proxy: "proxy-classpath" };
const classPathGoal = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";

/** Returns the cached classpath, or undefined if it or any of its jars is missing. */
export async function cachedClassPath(version: string, component: Component = "broker"): Promise<string | undefined> {
  try {
    const classPath = (await readFile(join(await distributionFolder(version), fileNames[component]), "utf8")).trim();
    if (classPath === "") return undefined;
    await Promise.all(classPath.split(delimiter).map((jar) => access(jar)));
    return classPath;
  } catch {
    return undefined;
  }
}

/** Returns the cached classpath, or resolves it with Maven, which downloads any missing jars. */
export async function resolveClassPath(
  version: string,
  deadline: Deadline,
  onProgress: ProgressListener,
  component: Component = "broker",
): Promise<string> {
  const cached = await cachedClassPath(version, component);
  if (cached !== undefined) return cached;
  const folder = await distributionFolder(version);
  await mkdir(folder, { recursive: true });
  const waiting = (): void => onProgress("waiting for another process to resolve Apache Pulsar");
  return await withLockFile(join(folder, "classpath.lock"), deadline, waiting, async () => {
    return (
      (await cachedClassPath(version, component)) ??
      (await resolveWithMaven(version, component, folder, deadline, onProgress))
    );
  });
}

async function resolveWithMaven(
  version: string,
  component: Component,
  folder: string,
  deadline: Deadline,
  onProgress: ProgressListener,
): Promise<string> {
  const maven = await findMaven(deadline);
  const isProxy = component === "proxy";
  const name = `Apache Pulsar ${version}${isProxy ? "'s proxy" : ""}`;
  onProgress(`resolving ${name} with Maven ${maven.version}${isProxy ? "" : "; the first run downloads about 240 MB"}`);
  const output = join(folder, `classpath.${process.pid}`);
  const progress = new DownloadProgress(onProgress);
  try {
    const properties = [`-Dpulsar.version=${version}`, `-Dmdep.outputFile=${output}`];
    const args = ["-B", "-f", pomFile(version), ...(isProxy ? ["-Pproxy"] : []), classPathGoal, ...properties];
    const result = await runCommand(maven.file, args, deadline, (line) => progress.onLine(line));
    if (result.code !== 0) {
      const errors = result.output.split(/\r?\n/u).filter((line) => line.includes("ERROR"));
      throw new LauncherError(
        "RESOLVE_FAILED",
        `Maven could not resolve ${name} (exit code ${String(result.code)}):\n${errors.slice(0, 12).join("\n")}`,
      );
    }
    const classPath = (await readFile(output, "utf8")).trim();
    await rm(output, { force: true });
    const temporary = `${output}.ready`;
    await writeFile(temporary, classPath);
    await rename(temporary, join(folder, fileNames[component]));
    onProgress(`resolved ${classPath.split(delimiter).length} jars (${progress.summary})`);
    return classPath;
  } finally {
    await rm(output, { force: true });
  }
}
