import { delimiter } from "node:path";
import { Deadline, type WaitOptions } from "./deadline.ts";
import { classArchive } from "./distribution/class-archive.ts";
import { type ProgressListener, resolveClassPath } from "./distribution/class-path.ts";
import { chooseVersion, type VersionOption } from "./distribution/versions.ts";
import { findJava, type Java } from "./requirements/find-java.ts";
import { runTraining } from "./standalone/training-run.ts";

/** The Java runtime and classes needed to run Apache Pulsar. */
export interface Distribution {
  readonly java: Java;
  readonly classPath: string;
  readonly classArchive: string | undefined;
}

/** Options for {@link prepare}, also accepted by the start functions. */
export interface PrepareOptions extends WaitOptions, VersionOption {
  /** Called with a progress line for each slow step. Default: writes to stderr. */
  readonly onProgress?: ProgressListener | undefined;
  /**
   * Use a class data sharing archive, which nearly halves startup time. Creating it takes about 30 s once. Default:
   * true.
   */
  readonly useClassArchive?: boolean | undefined;
}

const prepareTimeoutMs = 15 * 60_000;

/**
 * Finds Java, resolves Apache Pulsar with Maven and creates the class archive. The last two are cached per machine.
 * `timeoutMs` defaults to 15 minutes. Throws `INVALID_OPTION`, `REQUIREMENT_MISSING` or `RESOLVE_FAILED`.
 */
export async function prepare(options: PrepareOptions = {}): Promise<Distribution> {
  const version = chooseVersion(options.version);
  const deadline = new Deadline("Apache Pulsar setup", options, prepareTimeoutMs);
  const onProgress = options.onProgress ?? reportOnStandardError;
  const java = await findJava(deadline);
  const classPath = await resolveClassPath(version, deadline, onProgress);
  if (options.useClassArchive === false) return { java, classPath, classArchive: undefined };
  const train = async (folder: string, jvmArgument: string, wait: WaitOptions): Promise<void> => {
    await runTraining({ java, classPath, classArchive: undefined }, folder, jvmArgument, wait);
  };
  return {
    java,
    classPath,
    classArchive: await classArchive(version, java.build, classPath, deadline, onProgress, train),
  };
}

/** Like {@link prepare}, and adds the proxy's jars. They come last, so that the broker's class archive still fits. */
export async function prepareProxy(options: PrepareOptions): Promise<Distribution> {
  const broker = await prepare(options);
  const deadline = new Deadline("Apache Pulsar's proxy setup", options, prepareTimeoutMs);
  const onProgress = options.onProgress ?? reportOnStandardError;
  const proxy = await resolveClassPath(chooseVersion(options.version), deadline, onProgress, "proxy");
  const jars = new Set([broker.classPath, proxy].flatMap((classPath) => classPath.split(delimiter)));
  return { ...broker, classPath: [...jars].join(delimiter) };
}

function reportOnStandardError(line: string): void {
  process.stderr.write(`apache-pulsar: ${line}\n`);
}
