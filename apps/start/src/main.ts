import { isLauncherError } from "@pulsewire/apache-pulsar";
import { BrokerError } from "@pulsewire/broker";
import { AppProcess } from "./app-process.ts";
import { openBroker } from "./broker.ts";
import { log } from "./log.ts";
import { type Options, readOptions, UserError, usage } from "./options.ts";
import { prepareTopics } from "./prepare-topics.ts";

/** The apps in shutdown order. The worker stops last because it consumes the others' messages. */
const entryPoints = [
  ["telemetry-agent", import.meta.resolve("@pulsewire/telemetry-agent")],
  ["gateway", import.meta.resolve("@pulsewire/gateway-app")],
  ["alerts-worker", import.meta.resolve("@pulsewire/alerts-worker")],
] as const;

const stop = new AbortController();
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => stop.abort());

try {
  const options = readOptions(process.argv.slice(2));
  if (options.help) console.log(usage);
  else await run(options);
} catch (error) {
  if (!stop.signal.aborted) {
    console.error(explain(error));
    process.exitCode = 1;
  }
}

/** Runs until Ctrl-C or until an app exits. Stops the broker last. */
async function run(options: Options): Promise<void> {
  await using broker = await openBroker(options, stop.signal, log);
  await prepareTopics(broker, stop.signal);
  const env = { ...process.env, PULSAR_SERVICE_URL: broker.serviceUrl, PULSAR_ADMIN_URL: broker.adminUrl };
  const apps = await Promise.all(entryPoints.map(([name, url]) => AppProcess.start(name, url, env, log)));
  if (!apps.some((app) => app.hasExited)) {
    console.log(`\nOpen http://localhost:${process.env["PORT"] ?? 3000} in a browser. Press Ctrl-C to stop.\n`);
    await Promise.race([aborted(stop.signal), ...apps.map((app) => app.exited)]);
  }
  const failed = apps.find((app) => app.hasExited);
  for (const app of apps) await app.stop(stop.signal.aborted);
  if (failed !== undefined && !stop.signal.aborted)
    throw new UserError(`${failed.name} exited unexpectedly; see its output above`);
}

function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    signal.addEventListener("abort", () => resolve(), { once: true });
  });
}

/** Returns the message for errors the user can fix, and the stack trace for bugs. */
function explain(error: unknown): string {
  if (BrokerError.is(error) && error.code === "STORAGE_IN_USE") {
    return `${error.message}. Is npm start already running? To use another directory: npm start -- --data-dir DIR`;
  }
  if (error instanceof UserError || isLauncherError(error) || BrokerError.is(error)) return error.message;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
