import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import type { BrokerHandle } from "@pulsewire/apache-pulsar";
import { compiledFile } from "../fleet/instance.ts";
import type { Settings } from "../services/contract.ts";

const require = createRequire(import.meta.url);
const PROGRAM = join(dirname(require.resolve("@pulsewire/cli/package.json")), "bin/pulsewire.mjs");

/** A change or a problem, as the command prints it. */
export interface Item {
  readonly status: "missing" | "applied" | "problem";
  readonly kind: string;
  readonly target: string;
  readonly text: string;
}

export interface CommandResult {
  readonly exitCode: number | null;
  readonly items: readonly Item[];
  readonly stderr: string;
}

/** Runs `pulsewire plan` or `pulsewire apply` on the compiled cluster file, as a superuser. */
export async function runCommand(
  command: "plan" | "apply",
  { serviceUrl, adminUrl }: BrokerHandle,
  settings: Settings,
  token?: string,
): Promise<CommandResult> {
  const file = compiledFile("cluster-file", settings);
  const args = [PROGRAM, command, file, "--json", "--service-url", serviceUrl, "--admin-url", adminUrl];
  const env = { ...process.env, PULSAR_TOKEN: token, DEPLOY_SETTINGS: JSON.stringify(settings) };
  const child = spawn(process.execPath, args, { env });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  const lines = stdout.split("\n").filter((line) => line !== "");
  return { exitCode: child.exitCode, items: lines.map((line) => JSON.parse(line) as Item), stderr };
}

/** Returns the number of items of each kind. */
export function summarizeItems(items: readonly Item[]): string {
  const kinds = [...new Set(items.map(({ kind }) => kind))];
  return kinds.map((kind) => `${items.filter((item) => item.kind === kind).length} × ${kind}`).join(", ");
}
