import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { fileURLToPath } from "node:url";
import { startBroker } from "@pulsewire/bench-client/broker";
import type { Cost } from "./cost.ts";
import type { Case, Outcome } from "./measure.ts";
import type { Target, Transport } from "./transports.ts";

export interface Brokers {
  locate(transport: Transport): Promise<Pick<Target, "address" | "brokerPid">>;
  close(): Promise<void>;
}

/** Starts the brokers that these transports need: `nats-server` must be installed for NATS. */
export async function startBrokers(transports: readonly Transport[]): Promise<Brokers> {
  const needs = (...prefixes: readonly string[]): boolean =>
    transports.some((transport) => prefixes.some((prefix) => transport.startsWith(prefix)));
  const pulsar = needs("pulsar", "client") ? await startBroker() : undefined;
  const embedded = needs("embedded") ? await startProcess("embedded-process.ts") : undefined;
  const natsPort = await freePort();
  const nats = needs("nats")
    ? spawn("nats-server", ["-a", "127.0.0.1", "-p", String(natsPort)], { stdio: ["ignore", "ignore", "pipe"] })
    : undefined;
  // nats-server logs to stderr on startup.
  if (nats !== undefined) await once(nats.stderr, "data");
  return {
    locate: async (transport) => {
      if (transport === "tcp") return { address: String(await freePort()), brokerPid: undefined };
      if (transport === "nats") return { address: `nats://127.0.0.1:${natsPort}`, brokerPid: nats?.pid };
      if (transport.startsWith("embedded")) return { address: embedded?.message ?? "", brokerPid: embedded?.child.pid };
      return { address: pulsar?.serviceUrl ?? "", brokerPid: pulsar?.pid };
    },
    close: async () => {
      for (const child of [embedded?.child, nats]) if (child !== undefined) await end(child);
      await pulsar?.close();
    },
  };
}

export interface Service {
  /** Announces the number of events and resolves once the service is ready. `handled` resolves after the last one. */
  expect(events: number): Promise<{ readonly handled: Promise<Cost> }>;
}

export async function startService(target: Target): Promise<Service> {
  const { child } = await startProcess("service-process.ts", JSON.stringify(target));
  return {
    expect: async (events) => {
      const ready = once(child, "message");
      child.send(events);
      await ready;
      return { handled: nextMessage<Cost>(child) };
    },
  };
}

/** A caller and its service. */
export interface Pair {
  measure(what: Case, calls: number): Promise<Outcome>;
  close(): Promise<void>;
}

export async function startPair(target: Target): Promise<Pair> {
  const { child } = await startProcess("caller-process.ts", JSON.stringify(target));
  return {
    measure: (what, calls) => {
      child.send([what, calls]);
      return nextMessage<Outcome>(child);
    },
    close: () => end(child),
  };
}

export function nextMessage<T>(child: ChildProcess): Promise<T> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number | null): void => reject(new Error(`a benchmark process exited with code ${code}`));
    child.once("exit", onExit).once("message", (message) => {
      child.off("exit", onExit);
      resolve(message as T);
    });
  });
}

export async function startProcess(
  file: string,
  ...args: readonly string[]
): Promise<{ readonly child: ChildProcess; readonly message: string }> {
  const program = fileURLToPath(new URL(file, import.meta.url));
  const child = spawn(process.execPath, ["--import", "tsx", program, ...args], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  return { child, message: await nextMessage<string>(child) };
}

export async function end(child: ChildProcess): Promise<void> {
  if (child.kill("SIGTERM")) await once(child, "exit");
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  server.close();
  return typeof address === "object" && address !== null ? address.port : 0;
}
