import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { parseJson } from "@pulsewire/protocol/internal";
import type { BehaviourBroker, BehaviourContext } from "../suite/behaviour-context.ts";

export type CliContext = BehaviourContext<BehaviourBroker & { readonly adminUrl: string }>;

export interface CliResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface CliOptions {
  /** Standard input. With `null` it stays open. */
  readonly input?: string | Buffer | null;
  /** Makes the command believe that its streams are a terminal. */
  readonly isTerminal?: boolean;
  /** Overrides variables. An empty one counts as unset. */
  readonly env?: NodeJS.ProcessEnv;
}

export const CLI: string = join(
  dirname(createRequire(import.meta.url).resolve("@pulsewire/cli/package.json")),
  "bin/pulsewire.mjs",
);
const FAKE_TERMINAL =
  "data:text/javascript,for (const each of [process.stdin, process.stdout, process.stderr]) each.isTTY = true";

/** Points the command at the broker under test, whatever the developer's own settings are. */
export function cliEnvironment(context: CliContext): NodeJS.ProcessEnv {
  const { broker, topic } = context;
  // Each test has its own named contexts.
  const XDG_CONFIG_HOME = join(tmpdir(), `pulsewire-${basename(topic)}`);
  context.onEnd(() => rm(XDG_CONFIG_HOME, { recursive: true, force: true }));
  const own = { PULSAR_HOME: "", PULSAR_CLIENT_CONF: "", PULSEWIRE_CONTEXT: "", XDG_CONFIG_HOME };
  // The suite starts the command hundreds of times.
  const cache = { NODE_COMPILE_CACHE: join(dirname(CLI), "../node_modules/.cache/node") };
  return { ...process.env, ...cache, ...own, PULSAR_SERVICE_URL: broker.serviceUrl, PULSAR_ADMIN_URL: broker.adminUrl };
}

export function startCli(
  context: CliContext,
  args: readonly string[],
  { input = "", isTerminal, env }: CliOptions = {},
): { readonly child: ChildProcessWithoutNullStreams; readonly result: Promise<CliResult> } {
  const flags = isTerminal ? ["--import", FAKE_TERMINAL] : [];
  const child = spawnNode([...flags, CLI, ...args], { ...cliEnvironment(context), ...env });
  context.onEnd(async () => child.kill("SIGKILL"));
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const) {
    child[name].setEncoding("utf8").on("data", (text: string) => {
      output[name] += text;
    });
  }
  // The command may exit without reading all its input.
  child.stdin.on("error", () => {});
  if (input !== null) child.stdin.end(input);
  return { child, result: once(child, "close").then(([code]) => ({ code, ...output })) };
}

/** Windows cannot send SIGINT to a child process, so there `kill("SIGINT")` makes the child emit the event. */
function spawnNode(args: readonly string[], env: NodeJS.ProcessEnv): ChildProcessWithoutNullStreams {
  if (process.platform !== "win32") return spawn(process.execPath, args, { env });
  const relay = "data:text/javascript,process.on('message', (signal) => process.emit(signal)).channel.unref()";
  const child = spawn(process.execPath, ["--import", relay, ...args], { env, stdio: ["pipe", "pipe", "pipe", "ipc"] });
  const kill = child.kill.bind(child);
  child.kill = (signal) => (signal === "SIGINT" ? child.send(signal, () => {}) : kill(signal));
  return child as ChildProcessWithoutNullStreams;
}

export function runCli(context: CliContext, args: readonly string[], options?: CliOptions): Promise<CliResult> {
  return startCli(context, args, options).result;
}

/** Runs a command that must succeed, and returns the JSON lines that it prints. */
export async function cliJson(context: CliContext, ...args: readonly string[]): Promise<Record<string, unknown>[]> {
  const { code, stdout, stderr } = await runCli(context, args);
  if (code !== 0) throw new Error(`pulsewire ${args.join(" ")} exited with ${code}: ${stderr}`);
  return jsonLines(stdout);
}

export function jsonLines(text: string): Record<string, unknown>[] {
  return text.split("\n").flatMap((line) => (line === "" ? [] : [parseJson(line) as Record<string, unknown>]));
}
