import { createLineLogger, letClusterWorkerExit, UsageError, waitForSignal } from "@pulsewire/protocol/internal";
import { BrokerError } from "../errors.ts";
import { HAS_DATA_ID, ON_SCHEMA_REFUSED } from "../options/hidden-options.ts";
import { banner } from "./banner.ts";
import { brokerOptionsFromFlags, webSocketOptionsFromFlags } from "./broker-options-from-flags.ts";
import { type FlagValues, readFlags } from "./flags.ts";
import { HELP_TEXT } from "./help-text.ts";
import { refusalAdvice } from "./refusal-advice.ts";

/**
 * Runs the CLI until it receives a signal, then resolves with the exit code.
 *
 * @param version the package version to display
 */
export async function main(args: readonly string[], version: string): Promise<number> {
  try {
    const flags = readFlags(args);
    if (flags.help === true) process.stdout.write(HELP_TEXT);
    else if (flags.version === true) process.stdout.write(`${version}\n`);
    else await run(flags, version);
    return 0;
  } catch (error) {
    return explain(error);
  } finally {
    letClusterWorkerExit();
  }
}

async function run(flags: FlagValues, version: string): Promise<void> {
  const startedAt = performance.now();
  const logger = createLineLogger(flags["log-level"] ?? "info", (line) => process.stderr.write(line));
  const options = { ...brokerOptionsFromFlags(flags, logger), webSocket: await webSocketOptionsFromFlags(flags) };
  const { dataDir } = options;
  if (dataDir !== undefined) process.stdout.write(`Opening ${dataDir}\n`);
  // Install the handlers first so that a signal during a long recovery also shuts down gracefully.
  const stop = waitForSignal();
  // Load lazily to keep --help and usage errors fast.
  const { EmbeddedBroker } = await import("../embedded-broker.ts");
  const advise = (topic: string, resetPath: string | undefined): void => {
    // Unlike a plain write, this survives a closed pipe.
    console.log(refusalAdvice(topic, resetPath && `${webServiceUrl}${resetPath}`));
  };
  const broker = await EmbeddedBroker.start(
    Object.assign(options, { [HAS_DATA_ID]: true, [ON_SCHEMA_REFUSED]: advise }),
  );
  const { webServiceUrl } = broker;
  const startedInMs = performance.now() - startedAt;
  process.stdout.write(banner(broker, { version, dataDir, startedInMs }));
  await stop;
  process.stdout.write("Stopping. Press Ctrl-C again to exit immediately.\n");
  await broker.close();
}

/** Prints a short message for user errors and a stack trace for bugs. Returns the exit code. */
function explain(error: unknown): number {
  if (error instanceof UsageError) {
    process.stderr.write(`pulsewire-broker: ${error.message}\nTry --help.\n`);
    return 2;
  }
  if (BrokerError.is(error)) {
    process.stderr.write(`pulsewire-broker: ${error.message} (${error.code})\n`);
    return error.code === "INVALID_OPTIONS" ? 2 : 1;
  }
  process.stderr.write(
    `pulsewire-broker: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`,
  );
  return 1;
}
