import type { AddressInfo } from "node:net";
import { PulsarError } from "@pulsewire/client";
import {
  createLineLogger,
  type LogFields,
  letClusterWorkerExit,
  UsageError,
  waitForSignal,
} from "@pulsewire/protocol/internal";
import { WebSocketGateway } from "../gateway.ts";
import { type FlagValues, readFlags } from "./flags.ts";
import { HELP_TEXT } from "./help-text.ts";
import { listen } from "./listen.ts";
import { settingsFromFlags } from "./settings.ts";

/** Runs the CLI until it receives a signal, and returns the exit code. */
export async function main(args: readonly string[], version: string): Promise<number> {
  try {
    const flags = readFlags(args);
    if (flags.help === true) process.stdout.write(HELP_TEXT);
    else if (flags.version === true) process.stdout.write(`${version}\n`);
    else await run(flags, version);
    return 0;
  } catch (error) {
    return reportError(error);
  } finally {
    letClusterWorkerExit();
  }
}

async function run(flags: FlagValues, version: string): Promise<void> {
  const logger = createLineLogger(flags["log-level"] ?? "info", (line) => process.stderr.write(line), formatFields);
  const settings = settingsFromFlags(flags, logger);
  const gateway = new WebSocketGateway(settings.gateway);
  const server = await listen(gateway, settings.listen);
  const { address, family, port } = server.address() as AddressInfo;
  const host = family === "IPv6" ? `[${address}]` : address;
  // Listens before the banner, because a supervisor may send a signal as soon as it has read that.
  const stop = waitForSignal();
  process.stdout.write(`Pulsewire WebSocket gateway ${version}

  WebSocket API         ${settings.listen.tls === undefined ? "ws" : "wss"}://${host}:${port}/ws/v2
  Pulsar                ${flags["service-url"]}

Press Ctrl-C to stop.
`);
  await stop;
  process.stdout.write("Stopping. Press Ctrl-C again to force quit.\n");
  server.close();
  await gateway.close();
  server.closeAllConnections();
}

function formatFields(fields: LogFields): string {
  return Object.keys(fields).length === 0 ? "" : `  ${JSON.stringify(fields, jsonReplacer)}`;
}

function jsonReplacer(_key: string, value: unknown): unknown {
  if (value instanceof Error) return value.message;
  return typeof value === "bigint" ? value.toString() : value;
}

/** Prints the message for user errors and the stack for bugs. Returns the exit code. */
function reportError(error: unknown): number {
  const write = (text: string): boolean => process.stderr.write(`pulsewire-gateway: ${text}\n`);
  if (error instanceof UsageError) {
    write(`${error.message}\nTry --help.`);
    return 2;
  }
  const isKnown = PulsarError.isPulsarError(error) || (error instanceof Error && "syscall" in error);
  write(error instanceof Error ? (isKnown ? error.message : (error.stack ?? error.message)) : String(error));
  return PulsarError.isPulsarError(error) ? 2 : 1;
}
