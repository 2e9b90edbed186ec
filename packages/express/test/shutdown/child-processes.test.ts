// @module-tag long
import { type ChildProcess, fork } from "node:child_process";
import cluster from "node:cluster";
import { on, once } from "node:events";
import { fileURLToPath } from "node:url";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { addCleanup } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

function start(kind: "cluster worker" | "child process", path: string, args: string[]) {
  const exec = fileURLToPath(new URL(path, import.meta.url));
  const options = { execArgv: [], silent: true };
  cluster.setupPrimary({ ...options, exec, args });
  const child: ChildProcess = kind === "cluster worker" ? cluster.fork().process : fork(exec, args, options);
  addCleanup(() => child.kill("SIGKILL"));
  const exit = once(child, "exit").then(([code, signal]: unknown[]) => code ?? signal);
  const messages = on(child, "message");
  const next = async (): Promise<string> => String((await messages.next()).value[0]);
  return { child, exit, next };
}

// Windows cannot send SIGTERM to a child process.
describe.skipIf(process.platform === "win32")("a process with an IPC channel", () => {
  it("finishes its request after SIGTERM and exits, if it is a cluster worker", async () => {
    const { child, exit, next } = start("cluster worker", "child-server.mjs", [broker.serviceUrl]);
    const answer = fetch(await next()).then((response) => response.text());
    await next();
    child.kill("SIGTERM");
    await next();
    child.send("respond");
    expect([await answer, await next(), await exit]).toEqual(["done", "closed", 0]);
  });

  it.each([
    ["child process", "SIGTERM"],
    ["cluster worker", "a call"],
  ] as const)("still gets messages as a %s that %s has shut down", async (kind, cause) => {
    const { child, exit, next } = start(kind, "child-server.mjs", [broker.serviceUrl]);
    await next();
    if (cause === "SIGTERM") child.kill("SIGTERM");
    else child.send("shut down");
    while ((await next()) !== "closed");
    // A process that nothing keeps running exits in this time.
    await Promise.race([exit, once(AbortSignal.timeout(500), "abort")]);
    child.send("exit", () => {});
    expect(await exit).toBe(7);
  });
});
