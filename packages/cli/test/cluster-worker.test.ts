// @module-tag long
// A process manager such as PM2 starts commands as `node:cluster` workers, whose IPC channel keeps them running.
import cluster from "node:cluster";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

const COMMANDS = {
  pulsewire: "../bin/pulsewire.mjs",
  "pulsewire-broker": "../../broker/bin/pulsewire-broker.mjs",
  "pulsewire-gateway": "../../gateway/bin/pulsewire-gateway.mjs",
};

function start(command: string, args: string[]) {
  const exec = fileURLToPath(new URL(COMMANDS[command as keyof typeof COMMANDS], import.meta.url));
  cluster.setupPrimary({ exec, args, execArgv: [], silent: true });
  const child = cluster.fork().process;
  onTestFinished(() => void child.kill("SIGKILL"));
  return { child, exit: once(child, "exit").then(([code, signal]: unknown[]) => code ?? signal) };
}

it.for(Object.keys(COMMANDS))("%s exits after a usage error, and after printing its version", async (command) => {
  const exits = ["--no-such-flag", "--version"].map((flag) => start(command, [flag]).exit);
  expect(await Promise.all(exits)).toEqual([2, 0]);
});

// Windows cannot send SIGTERM to a child process.
it.skipIf(process.platform === "win32")("pulsewire-gateway exits after SIGTERM", async () => {
  const { child, exit } = start("pulsewire-gateway", ["--service-url", broker.serviceUrl, "--port", "0"]);
  await once(child.stdout as NodeJS.ReadableStream, "data");
  child.kill("SIGTERM");
  expect(await exit).toBe(0);
});
