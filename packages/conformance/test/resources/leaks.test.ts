// @module-tag long
import { fork, spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

/** Each reconnect takes several round trips to a broker that the other long tests keep busy. */
const RECONNECTS_TIMEOUT_MS = 300_000;

function program(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url));
}

onEachBroker("resources", (behaviour) => {
  behaviour("a process exits on its own, with no open handles, after closing its client", async (context) => {
    const partitioned = context.newTopic();
    await context.admin.topics.createPartitionedTopic(partitioned, 3);
    const args = [program("round-trip.mjs"), context.broker.serviceUrl, context.topic, partitioned];
    const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "pipe"] });
    const ended = new Promise<number | null>((resolve) => child.once("close", resolve));
    const [output, warnings] = await Promise.all([text(child.stdout), text(child.stderr)]);
    expect([await ended, warnings]).toEqual([0, ""]);
    const {
      closed,
      ended: left,
      exitMs,
    } = JSON.parse(output) as {
      readonly closed: readonly string[];
      readonly ended: readonly string[];
      readonly exitMs: number;
    };
    // Timers are cleared immediately, but sockets need another event loop turn.
    expect(closed).not.toContain("Timeout");
    expect(left).not.toContain("TCPSocketWrap");
    expect(left).not.toContain("Timeout");
    expect(exitMs).toBeLessThan(2000);
  });

  behaviour(
    "the heap does not grow over 300 reconnects",
    async (context) => {
      const proxy = await context.startProxy();
      const args = [proxy.serviceUrl, context.topic];
      const child = fork(program("reconnects.mjs"), args, { execArgv: ["--expose-gc"] });
      context.onEnd(async () => child.kill());
      const heaps = await new Promise<readonly number[]>((resolve, reject) => {
        child.once("close", (code) => reject(new Error(`the program exited with ${String(code)}`)));
        child.on("message", (message) => {
          if (message === "cut") proxy.cutAll();
          else resolve((message as { readonly heaps: readonly number[] }).heaps);
        });
      });
      const [, second = 0] = heaps;
      const last = heaps.at(-1) ?? Number.POSITIVE_INFINITY;
      expect(last - second, heaps.join(", ")).toBeLessThan(1024 * 1024);
    },
    RECONNECTS_TIMEOUT_MS,
  );
});
