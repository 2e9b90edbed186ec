import { letClusterWorkerExit, reasonOf } from "@pulsewire/protocol/internal";
import { CommanderError } from "commander";
import { CommandError, codeOf, EXIT, exitCodeOf, Stopped } from "./errors.ts";
import { createProgram } from "./program.ts";
import { escapeControls, escapeLines } from "./terminal/escape.ts";

/** Time to write the last error message. */
const EXIT_DELAY_MS = 200;

/** Runs the command line and returns the exit code. */
export async function main(args: readonly string[], version: string): Promise<number> {
  const [name, ...rest] = args[0] === "help" ? [...args.slice(1), "--help"] : args;
  // The servers parse their own flags and handle signals themselves.
  if (name === "broker") return (await import("@pulsewire/broker/cli")).main(rest, version);
  if (name === "gateway") return (await import("@pulsewire/gateway/cli")).main(rest, version);

  // A failed write is reported to its callback. Without a listener, it would also crash the process.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => {});
  const program = createProgram(version);
  try {
    await program.parseAsync([name ?? "--help", ...rest], { from: "user" });
    return 0;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : EXIT.usage;
    if (!(error instanceof Stopped)) process.stderr.write(`pulsewire: ${describe(error)}\n`);
    return exitCodeOf(error);
  } finally {
    letClusterWorkerExit();
    // These commands load the user's code, whose timers or connections would keep the process alive.
    if (["plan", "apply"].includes(program.args[0] ?? "")) setTimeout(() => process.exit(), EXIT_DELAY_MS).unref();
  }
}

function describe(error: unknown): string {
  const isBug = error instanceof Error && !(error instanceof CommandError) && codeOf(error) === undefined;
  if (isBug) return escapeLines(error.stack ?? error.message);
  const needsDoctor = exitCodeOf(error) === EXIT.unreachable || codeOf(error) === "AUTHENTICATION";
  // The admin client's message starts with a route, which means nothing on a command line.
  const { reason, status } = error as { readonly reason?: string; readonly status?: number };
  // For an unexpected error, Apache Pulsar wraps the message in a Java stack trace.
  const cause = /\nMessage: (.*)\n\nStacktrace:/.exec(reason ?? "")?.[1] ?? reason;
  // Other errors have a reason too, such as that for an invalid topic name.
  const message = cause && status !== undefined ? `${cause} (HTTP ${status})` : reasonOf(error);
  return `${escapeControls(message)}${needsDoctor ? '\nRun "pulsewire doctor" to check the connection.' : ""}`;
}
