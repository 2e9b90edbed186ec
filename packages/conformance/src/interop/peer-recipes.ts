import { join } from "node:path";
import { cachedBuild, interopFolder, type PeerCommand, run } from "./peer-build.ts";

/**
 * Builds the Java program in `interop/<project>`.
 *
 * @param sources the files that the build depends on
 * @param main the main class
 */
export async function buildJava(project: string, sources: readonly string[], main: string): Promise<PeerCommand> {
  const home = process.env["JAVA_HOME"];
  const java = home ? join(home, "bin", "java") : "java";
  const files = sources.map((source) => `${project}/${source}`);
  const folder = await cachedBuild(project, files, async (target) => {
    const pom = join(interopFolder, project, "pom.xml");
    const goals = ["compile", "dependency:copy-dependencies"];
    await run("mvn", ["-q", "-B", "-f", pom, `-Dpeer.build=${target}`, ...goals], target);
  });
  // A cached build can outlive the Java installation.
  await run(java, ["-version"], folder);
  const classPath = [join(folder, "classes"), join(folder, "dependency", "*")].join(
    process.platform === "win32" ? ";" : ":",
  );
  const memory = ["-Xmx512m", "-XX:MaxDirectMemorySize=512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
  return { command: java, args: [...memory, "-cp", classPath, main] };
}

/** Creates a virtual environment with the Python client and returns the path of its interpreter. */
export async function buildPythonEnvironment(): Promise<string> {
  const bin = process.platform === "win32" ? "Scripts" : "bin";
  const requirements = join(interopFolder, "python", "requirements.txt");
  const build = async (target: string): Promise<void> => {
    await run("python3", ["-m", "venv", target], target);
    await run(join(target, bin, "python"), ["-m", "pip", "install", "-q", "-r", requirements], target);
  };
  const folder = await cachedBuild("python", ["python/requirements.txt"], build, "final");
  return join(folder, bin, "python");
}

export async function buildGo(): Promise<PeerCommand> {
  const sources = ["go/go.mod", "go/go.sum", "go/main.go", "go/produce.go", "go/consume.go", "go/keys.go"];
  const program = process.platform === "win32" ? "peer.exe" : "peer";
  const folder = await cachedBuild("go", sources, async (target) => {
    await run("go", ["build", "-o", join(target, program), "."], join(interopFolder, "go"));
  });
  return { command: join(folder, program), args: [] };
}
