import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rename, rm } from "node:fs/promises";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Case } from "./cases.ts";
import type { Job, Outcome } from "./job.ts";
import { runCommand } from "./run-command.ts";

/** A benchmarked client. Its jobs share a process, so that its JIT compiler stays warm. */
export interface Peer {
  readonly name: string;
  readonly supports: (each: Case) => boolean;
  run(job: Job): Promise<Outcome>;
  /** Ends the process. The next job starts a new one. */
  stop(): void;
}

type Command = readonly [file: string, ...args: string[]];

interface Recipe {
  /** Source directory under `peers/`, or undefined if there is no build step. */
  readonly sources: string | undefined;
  build(sources: string, target: string): Promise<void>;
  /** Default: every case. */
  readonly supports?: Peer["supports"];
  command(target: string): Command;
}

const here = fileURLToPath(new URL(".", import.meta.url));
const BUILD_TIMEOUT_MS = 1_200_000;
const RUN_TIMEOUT_MS = 180_000;

/** A process is idle while the others run. V8's memory reducer would then undo part of its warm-up. */
const NODE_FLAGS = ["--no-memory-reducer", "--import", "tsx"];
const node = (folder: string): Command => [process.execPath, ...NODE_FLAGS, join(here, folder, "main.ts")];
const java = (target: string, main: string): Command => [
  "java",
  "-cp",
  [join(target, "classes"), join(target, "lib", "*")].join(delimiter),
  main,
];

/** Imports the built packages, as users do. */
const pulsewire: Recipe = { sources: undefined, build: async () => undefined, command: () => node("pulsewire") };

const recipes: Readonly<Record<string, Recipe>> = {
  pulsewire,
  // The same client in another process, so its ratio shows only noise.
  control: pulsewire,
  bare: {
    sources: undefined,
    build: async () => undefined,
    // It has no routing, and its subscription is Exclusive.
    supports: ({ kind, partitions, keyGroups }) =>
      kind !== "work" && kind !== "paced" && partitions === 0 && !keyGroups,
    command: () => node("bare"),
  },
  go: {
    sources: "go",
    async build(sources, target) {
      // Disabling cgo avoids the need for a C toolchain.
      const env = { CGO_ENABLED: "0" };
      await runCommand("go", ["build", "-o", join(target, "bench"), "."], {
        cwd: sources,
        env,
        timeoutMs: BUILD_TIMEOUT_MS,
      });
    },
    supports: ({ kind, format }) => format === "bytes" && kind !== "latency",
    command: (target) => [join(target, "bench")],
  },
  java: {
    sources: "java",
    async build(sources, target) {
      const options = { cwd: sources, timeoutMs: BUILD_TIMEOUT_MS };
      const library = join(target, "lib");
      await runCommand("mvn", ["-q", "-B", "dependency:copy-dependencies", `-DoutputDirectory=${library}`], options);
      await runCommand("protoc", [`--java_out=${target}`, "order.proto"], options);
      const files = ["Bench.java", "NarrowLink.java", join(target, "shop", "OrderProto.java")];
      await runCommand("javac", ["-d", join(target, "classes"), "-cp", join(library, "*"), ...files], options);
    },
    command: (target) => java(target, "Bench"),
  },
  official: {
    sources: "official",
    async build(sources, target) {
      await runCommand("sh", [join(sources, "build.sh")], { cwd: target, timeoutMs: BUILD_TIMEOUT_MS });
    },
    supports: ({ keyBasedBatching, handlerMs, awaitsAcks, ordering }) =>
      !keyBasedBatching && !handlerMs && !awaitsAcks && ordering !== "topic",
    // The C++ client may need a newer C++ library than the system's, which Node would load first.
    command: (target) => ["env", `LD_PRELOAD=${join(target, "cpp/lib/libstdc++.so.6")}`, ...node("official"), target],
  },
};

export const PEER_NAMES: readonly string[] = Object.keys(recipes);

/** Returns the Pulsewire client of another checkout, which must be built. */
export function baselinePeer(checkout: string): Peer {
  const entries = ["client/dist/esm/index.js", "protocol/dist/esm/definitions/index.js"];
  const urls = entries.map((entry) => pathToFileURL(join(checkout, "packages", entry)).href);
  return toPeer("baseline", [...node("pulsewire"), ...urls]);
}

/** Returns this checkout's client on another Node executable. */
export function peerOn(name: string, executable: string): Peer {
  const [, ...args] = node("pulsewire");
  return toPeer(name, [executable, ...args]);
}

/** Builds a client's program if needed and caches it in `~/.cache/pulsewire`. */
export async function preparePeer(name: string): Promise<Peer> {
  const recipe = recipes[name];
  if (recipe === undefined) throw new Error(`unknown client "${name}"; expected one of ${PEER_NAMES.join(", ")}`);
  const target =
    recipe.sources === undefined ? here : await built(name, recipe, join(here, "..", "peers", recipe.sources));
  return toPeer(name, recipe.command(target), recipe.supports);
}

/** Builds the Java programs, and returns the command that runs one of them. */
export async function javaCommand(main: string): Promise<Command> {
  return java(await built("java", recipes["java"] as Recipe, join(here, "..", "peers", "java")), main);
}

function toPeer(name: string, [file, ...args]: Command, supports: Peer["supports"] = () => true): Peer {
  const start = () => {
    const child = spawn(file, args, { cwd: here, stdio: ["pipe", "pipe", "inherit"] });
    return { child, lines: createInterface({ input: child.stdout })[Symbol.asyncIterator]() };
  };
  let running: ReturnType<typeof start> | undefined;
  const stop = (): void => {
    running?.child.kill("SIGKILL");
    running = undefined;
  };
  const run = async (job: Job): Promise<Outcome> => {
    running ??= start();
    const { child, lines } = running;
    const timer = setTimeout(stop, RUN_TIMEOUT_MS);
    child.stdin.write(`${JSON.stringify(job)}\n`);
    try {
      for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
        // The C++ client logs to standard output.
        if (line.value.startsWith("{")) return JSON.parse(line.value) as Outcome;
      }
      throw new Error(`the ${name} benchmark exited or timed out`);
    } finally {
      clearTimeout(timer);
    }
  };
  return { name, supports, run, stop };
}

async function built(name: string, recipe: Recipe, sources: string): Promise<string> {
  const target = join(homedir(), ".cache", "pulsewire", `bench-${name}-${await fingerprint(sources)}`);
  if (existsSync(join(target, ".built"))) return target;
  console.error(`building the ${name} benchmark ...`);
  await rm(target, { recursive: true, force: true });
  await mkdir(target, { recursive: true });
  await recipe.build(sources, target);
  // Write the marker last, so that an interrupted build is redone.
  await mkdir(join(target, ".building"));
  await rename(join(target, ".building"), join(target, ".built"));
  return target;
}

async function fingerprint(folder: string): Promise<string> {
  const hash = createHash("sha256");
  for (const file of (await readdir(folder)).sort()) hash.update(file).update(await readFile(join(folder, file)));
  return hash.digest("hex").slice(0, 12);
}
