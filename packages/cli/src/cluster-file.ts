// Loads the file of `plan` and `apply`, which is a user's program.
import { subscribe } from "node:diagnostics_channel";
import { writeSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { ClusterDeclaration } from "@pulsewire/admin";
import { type ClusterNeeds, readCluster } from "@pulsewire/admin/internal";
import { encodingOf, isRecord, reasonOf, systemClock, untilAborted, withDeadline } from "@pulsewire/protocol/internal";
import { CommandError, codeOf, EXIT } from "./errors.ts";
import { escapeControls } from "./terminal/escape.ts";

const TIMEOUT_MS = 60_000;

/** The diagnostics channels that show that an application has started, each with its text for the error. */
const STARTS: Readonly<Record<string, string>> = {
  "pulsewire:lookup:start": "connects to a broker",
  "pulsewire:connection:opened": "connects to a broker",
  "tracing:net.server.listen:asyncStart": "starts a server",
};

const COMPILE =
  "Node cannot run decorators, and some other TypeScript. Compile the project, and pass the compiled file";

/** The command must not use the binary protocol afterwards. */
export async function loadClusterFile(file: string, signal: AbortSignal): Promise<ClusterNeeds> {
  const invalid = (problem: string): CommandError => new CommandError(`cannot load ${file}: ${problem}`, EXIT.usage);
  const bytes = await readFile(file, { signal }).catch((error: unknown) => {
    signal.throwIfAborted();
    throw invalid(codeOf(error) === "ENOENT" ? "it does not exist" : reasonOf(error));
  });
  if (encodingOf(bytes) !== "utf-8") throw invalid("it is saved as UTF-16; save it as UTF-8");
  forbidStarts(file);
  const restore = divertOutput();
  const onTimeout = (): Error => new Error(`it is still loading after ${TIMEOUT_MS} ms`);
  const deadline = { signal, timeoutMs: TIMEOUT_MS, onTimeout, clock: systemClock, keepsProcess: true };
  try {
    return await withDeadline(deadline, (either) => untilAborted(either, () => importCluster(file).then(readCluster)));
  } catch (error) {
    signal.throwIfAborted();
    throw invalid(needsCompiler(error, file) ? `${reasonOf(error)}. ${COMPILE}` : reasonOf(error));
  } finally {
    restore();
  }
}

async function importCluster(file: string): Promise<ClusterDeclaration> {
  const { default: exported } = (await import(pathToFileURL(resolve(file)).href)) as { readonly default?: unknown };
  // A module that was compiled to CommonJS has its default export one level down.
  const cluster = isRecord(exported) && exported["__esModule"] === true ? exported["default"] : exported;
  if (cluster === undefined) throw new Error("it has no default export; write export default { role: [...] }");
  return cluster as ClusterDeclaration;
}

/** Ends the process if the file starts a service. That can happen after it has loaded, so the guard stays. */
function forbidStarts(file: string): void {
  for (const [channel, action] of Object.entries(STARTS)) {
    subscribe(channel, () => {
      const remedy = "import the options from a module that does not start the application";
      writeSync(2, `pulsewire: ${escapeControls(`cannot use ${file}: it ${action}; ${remedy}`)}\n`);
      // A worker would take messages as soon as this function returns.
      process.exit(EXIT.usage);
    });
  }
}

/** Keeps what the file prints out of the results. Returns the undo. */
function divertOutput(): () => void {
  const { stdout, stderr } = process;
  const write = Object.getOwnPropertyDescriptor(stdout, "write");
  stdout.write = stderr.write.bind(stderr);
  return () => {
    if (write === undefined) Reflect.deleteProperty(stdout, "write");
    else Object.defineProperty(stdout, "write", write);
  };
}

function needsCompiler(error: unknown, file: string): boolean {
  const codes = ["ERR_UNKNOWN_FILE_EXTENSION", "ERR_UNSUPPORTED_DIR_IMPORT", "ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX"];
  const isRelativeImport = codeOf(error) === "ERR_MODULE_NOT_FOUND" && /find module/.test(reasonOf(error));
  return (
    /\.[cm]?tsx?$/.test(file) &&
    (error instanceof SyntaxError || isRelativeImport || codes.includes(codeOf(error) ?? ""))
  );
}
