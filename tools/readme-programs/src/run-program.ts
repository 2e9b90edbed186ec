import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { type AddressInfo, connect, createServer } from "node:net";
import { dirname, join } from "node:path";
import { PulsarAdmin } from "@pulsewire/admin";
import { PulsarClient } from "@pulsewire/client";
import { expect, vi } from "vitest";
import { WebSocket } from "ws";
import { compiledFolder, compiledName } from "./compile-programs.ts";
import type { FoundProgram } from "./find-programs.ts";
import type { Step } from "./steps.ts";

export interface BrokerUrls {
  readonly serviceUrl: string;
  readonly adminUrl: string;
  readonly webSocketUrl: string;
}

const timeoutMs = 60_000;
const polling = { timeout: 30_000, interval: 20 };
const require = createRequire(import.meta.url);

function argumentsOf(program: FoundProgram): readonly string[] {
  const file = compiledName(program);
  switch (program.runner) {
    case "node":
      return [join(compiledFolder, file)];
    case "vitest":
      return [join(dirname(require.resolve("vitest/package.json")), "vitest.mjs"), "run", "--root", ".", file];
    case "jest": {
      const config = { testEnvironment: "node", transform: {}, testMatch: [`**/${file}`] };
      const options = ["--ci", "--watchman=false", "--rootDir", ".", "--config", JSON.stringify(config)];
      return [join(dirname(require.resolve("jest/package.json")), "bin", "jest.js"), ...options];
    }
  }
}

interface RunningProgram {
  readonly child: ChildProcess;
  readonly port: number;
  readonly closed: Promise<unknown>;
}

/** Starts a compiled program. @param print receives its output */
export async function startProgram(
  program: FoundProgram,
  broker: BrokerUrls,
  print: (text: string) => void,
): Promise<RunningProgram> {
  const port = await findFreePort();
  const own = Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_ENV|NODE_OPTIONS|TEST$)/u.test(name));
  const env = {
    ...Object.fromEntries(own),
    PULSAR_SERVICE_URL: broker.serviceUrl,
    PULSAR_ADMIN_URL: broker.adminUrl,
    PULSAR_WEBSOCKET_URL: broker.webSocketUrl,
    PORT: String(port),
  };
  const options = { cwd: compiledFolder, env, timeout: timeoutMs, killSignal: "SIGKILL" } as const;
  const child = spawn(process.execPath, argumentsOf(program), options);
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding("utf8").on("data", print);
  return { child, port, closed: once(child, "close") };
}

/** Runs a compiled program, follows its steps, and expects it to exit cleanly. */
export async function expectSuccess(program: FoundProgram, broker: BrokerUrls): Promise<void> {
  let output = "";
  const print = (text: string): void => {
    output += text;
  };
  const { child, port, closed } = await startProgram(program, broker, print);

  try {
    for (const step of program.steps) {
      switch (step.kind) {
        case "send":
          await send(broker, step.topic, step.value);
          break;
        case "request":
          await request(port, step, print);
          break;
        case "connect":
          await openWebSocket(port, step.path, print);
          break;
        case "prints":
          await vi.waitFor(() => expect(output).toContain(step.text), polling);
          break;
        case "stop":
          expect(child.kill("SIGTERM"), "expected the program to keep running").toBe(true);
          break;
      }
    }
  } catch (cause) {
    child.kill("SIGKILL");
    await closed;
    throw new Error(`a test step failed; the program printed:\n${output}`, { cause });
  }
  await closed;
  // A program without a signal handler ends with the signal. So does NestJS, after its shutdown hooks.
  if (child.signalCode === "SIGTERM" && program.steps.at(-1)?.kind === "stop") return;
  expect({ code: child.exitCode, signal: child.signalCode }, output).toEqual({ code: 0, signal: null });
}

async function findFreePort(): Promise<number> {
  const server = createServer();
  await once(server.listen(0), "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

/** Publishes once the topic has a consumer, because a new subscription may start after the last message. */
async function send({ serviceUrl, adminUrl }: BrokerUrls, topic: string, value: string): Promise<void> {
  await using admin = new PulsarAdmin({ serviceUrl: adminUrl });
  await vi.waitFor(async () => {
    const { subscriptions } = await admin.topics.getStats(topic);
    expect(Object.values(subscriptions).flatMap(({ consumers }) => consumers)).not.toEqual([]);
  }, polling);
  await using client = new PulsarClient({ serviceUrl });
  await (await client.createProducer({ topic })).send({ value: Buffer.from(value) });
}

/** Prints the status and then the body as it arrives, without waiting for the end of an event stream. */
async function request(
  port: number,
  { method, path, body }: Extract<Step, { kind: "request" }>,
  print: (text: string) => void,
): Promise<void> {
  await waitForPort(port);
  const content = body === undefined ? {} : { body, headers: { "Content-Type": "application/json" } };
  const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, ...content });
  print(`\n${response.status} `);
  const text = response.body?.pipeThrough(new TextDecoderStream());
  // Stopping the program may cut off a stream.
  text?.pipeTo(new WritableStream({ write: print })).catch(() => undefined);
}

/** Prints the messages that arrive. The socket closes when the program ends. */
async function openWebSocket(port: number, path: string, print: (text: string) => void): Promise<void> {
  await waitForPort(port);
  const socket = new WebSocket(`ws://127.0.0.1:${port}${path}`);
  socket.on("message", (data: Buffer) => print(data.toString()));
  socket.on("error", ({ message }) => print(message));
  await once(socket, "open");
}

export async function waitForPort(port: number): Promise<void> {
  await vi.waitFor(async () => {
    const socket = connect(port, "127.0.0.1");
    await once(socket, "connect");
    socket.destroy();
  }, polling);
}
