import { readFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import type { Distribution } from "@pulsewire/apache-pulsar";
import { cachedBuild, interopFolder, type PeerCommand, run } from "./peer-build.ts";

/**
 * Builds the Java program in `interop/<project>`.
 *
 * @param sources the files that the build depends on
 * @param main the main class
 * @param pulsar compiles and runs the sources with this Java and classpath, instead of a `pom.xml`
 */
export async function buildJava(
  project: string,
  sources: readonly string[],
  main: string,
  pulsar?: Distribution,
): Promise<PeerCommand> {
  const home = process.env["JAVA_HOME"];
  const java = pulsar?.java.file ?? (home ? join(home, "bin", "java") : "java");
  const files = sources.map((source) => `${project}/${source}`);
  const name = pulsar === undefined ? project : `${project}-java-${pulsar.java.version}`;
  const folder = await cachedBuild(name, files, async (target) => {
    if (pulsar !== undefined) {
      const javac = ["-m", "jdk.compiler/com.sun.tools.javac.Main", "-proc:none", "-cp", pulsar.classPath];
      await run(java, [...javac, "-d", join(target, "classes"), ...files], interopFolder);
      return;
    }
    const pom = join(interopFolder, project, "pom.xml");
    const goals = ["compile", "dependency:copy-dependencies"];
    await run("mvn", ["-q", "-B", "-f", pom, `-Dpeer.build=${target}`, ...goals], target);
  });
  // A cached build can outlive the Java installation.
  await run(java, ["-version"], folder);
  const classPath = [join(folder, "classes"), pulsar?.classPath ?? join(folder, "dependency", "*")].join(delimiter);
  const memory = ["-Xmx512m", "-XX:MaxDirectMemorySize=512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
  return { command: java, args: [...memory, "-cp", classPath, main] };
}

/** Creates a virtual environment with the Python client and returns the path of its interpreter. */
export async function buildPythonEnvironment(): Promise<string> {
  const bin = process.platform === "win32" ? "Scripts" : "bin";
  const requirements = join(interopFolder, "python", "requirements.txt");
  // The Python client has no build for newer versions.
  const python = `python${(await readFile(join(interopFolder, "../../../.python-version"), "utf8")).trim()}`;
  const build = async (target: string): Promise<void> => {
    await run(python, ["-m", "venv", target], interopFolder);
    await run(join(target, bin, "python"), ["-m", "pip", "install", "-q", "-r", requirements], target);
  };
  const folder = await cachedBuild(python, ["python/requirements.txt"], build, "final");
  return join(folder, bin, "python");
}

export async function buildGo(): Promise<PeerCommand> {
  const sources = ["go.mod", "go.sum", "main.go", "produce.go", "consume.go", "keys.go", "values.go"].map(
    (file) => `go/${file}`,
  );
  const program = process.platform === "win32" ? "peer.exe" : "peer";
  const folder = await cachedBuild("go", sources, async (target) => {
    await run("go", ["build", "-o", join(target, program), "."], join(interopFolder, "go"));
  });
  return { command: join(folder, program), args: [] };
}

/** Builds both Rust programs, and returns one of them. */
export async function buildRust(name: "peer" | "pulsewire-rust-scenarios"): Promise<PeerCommand> {
  const sources = ["rust/Cargo.toml", "rust/src/main.rs", "rust/src/bin/peer.rs"];
  const folder = await cachedBuild("rust", sources, async (target) => {
    const manifest = join(interopFolder, "rust", "Cargo.toml");
    await run("cargo", ["build", "-q", "--release", "--manifest-path", manifest, "--target-dir", target], target);
  });
  return { command: join(folder, "release", process.platform === "win32" ? `${name}.exe` : name), args: [] };
}
