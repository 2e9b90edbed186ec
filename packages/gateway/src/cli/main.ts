import type { AddressInfo } from "node:net";
import { PulsarError } from "@pulsewire/client";
import { WebSocketGateway } from "../gateway.ts";
import { type FlagValues, readFlags } from "./flags.ts";
import { HELP_TEXT } from "./help-text.ts";
import { createLineLogger } from "./line-logger.ts";
import { listen } from "./listen.ts";
import { settingsFromFlags } from "./settings.ts";
import { UsageError } from "./usage-error.ts";

const SIGNALS = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129 } as const;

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
  }
}

async function run(flags: FlagValues, version: string): Promise<void> {
  const logger = createLineLogger(flags["log-level"] ?? "info", (line) => process.stderr.write(line));
  const settings = settingsFromFlags(flags, logger);
  const gateway = new WebSocketGateway(settings.gateway);
  const server = await listen(gateway, settings.listen);
  const { address, family, port } = server.address() as AddressInfo;
  const host = family === "IPv6" ? `[${address}]` : address;
  process.stdout.write(`Pulsewire WebSocket gateway ${version}

  WebSocket API         ${settings.listen.tls === undefined ? "ws" : "wss"}://${host}:${port}/ws/v2
  Pulsar                ${flags["service-url"]}

Press Ctrl-C to stop.
`);
  await waitForSignal();
  process.stdout.write("Stopping. Press Ctrl-C again to force quit.\n");
  server.close();
  await gateway.close();
  server.closeAllConnections();
}

/** Resolves on the first signal. A second signal exits immediately. */
function waitForSignal(): Promise<void> {
  return new Promise((resolve) => {
    let isStopping = false;
    for (const [signal, code] of Object.entries(SIGNALS)) {
      process.on(signal, () => {
        if (isStopping) process.exit(code);
        isStopping = true;
        resolve();
      });
    }
  });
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
