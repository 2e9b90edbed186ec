// @module-tag long
import { fork } from "node:child_process";
import { once } from "node:events";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { addCleanup } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

/** Starts a server, and sends it SIGINT during a request. */
async function interrupt(listener = "none") {
  const child = fork(new URL("interrupted-server.mjs", import.meta.url), [broker.serviceUrl, listener], {
    execArgv: [],
  });
  addCleanup(() => child.kill("SIGKILL"));
  const exit = once(child, "exit").then(([code, signal]: unknown[]) => code ?? signal);
  const next = async (): Promise<string> => String((await once(child, "message"))[0]);
  const answer = fetch(await next()).then(
    ({ status, headers }) => `${status} ${headers.get("connection")}`,
    () => "cut off",
  );
  await next();
  child.kill("SIGINT");
  return { child, exit, next, answer };
}

// Windows cannot send SIGINT to a child process.
describe.skipIf(process.platform === "win32")("SIGINT", () => {
  it("finishes requests, and then ends a process that has other open handles", async () => {
    const { child, exit, next, answer } = await interrupt();
    expect(await next()).toBe("closing");
    child.send("respond");
    expect([await answer, await exit]).toEqual(["200 close", "SIGINT"]);
  });

  it("ends the process at once when it is repeated", async () => {
    const { child, exit, next, answer } = await interrupt();
    await next();
    const repeat = setInterval(() => child.kill("SIGINT"), 100);
    addCleanup(() => clearInterval(repeat));
    // Responds before the shutdown's own timeout could cut the request off.
    const respond = setTimeout(() => child.send("respond"), 10_000);
    addCleanup(() => clearTimeout(respond));
    expect([await answer, await exit]).toEqual(["cut off", "SIGINT"]);
  });

  it("is left to the program's own listener while there is one", async () => {
    const { child, next, answer } = await interrupt("own");
    expect(await next()).toBe("own");
    child.send("respond");
    expect(await answer).toBe("200 keep-alive");
    child.kill("SIGINT");
    expect(await next()).toBe("closing");
  });

  it("finishes requests although signal-exit is loaded", async () => {
    const { child, exit, next, answer } = await interrupt("signal-exit");
    expect(await next()).toBe("closing");
    child.send("respond");
    expect([await answer, await exit]).toEqual(["200 close", 130]);
  });

  it("is left to a listener that acts only if it is alone", async () => {
    expect(await (await interrupt("alone")).exit).toBe(7);
  });
});
