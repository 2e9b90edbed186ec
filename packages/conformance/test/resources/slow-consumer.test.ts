// @module-tag long
import { fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const MIB = 1024 * 1024;

const isLong = process.env["PULSEWIRE_LONG"] !== undefined;

interface Report {
  readonly sent: number;
  readonly received: number;
  readonly used: readonly { readonly heapUsed: number; readonly arrayBuffers: number; readonly rss: number }[];
}

onEachBroker("a slow consumer with a fast producer", (behaviour, { name }) => {
  // Long runs take five minutes, except on the embedded broker, whose in-memory backlog would reach its limit.
  const seconds = isLong && name !== "embedded" ? 300 : 15;
  behaviour(
    `stays within the configured memory for ${seconds} s`,
    async (context) => {
      const file = fileURLToPath(new URL("slow-consumer.mjs", import.meta.url));
      const args = [context.broker.serviceUrl, context.topic, String(seconds)];
      const child = fork(file, args, { execArgv: ["--expose-gc"] });
      context.onEnd(async () => child.kill());
      const { sent, received, used } = await new Promise<Report>((resolve, reject) => {
        child.once("message", (message) => resolve(message as Report));
        child.once("close", (code) => reject(new Error(`the program exited with ${String(code)}`)));
      });
      const totals = used.map(({ heapUsed, arrayBuffers }) => (heapUsed + arrayBuffers) / MIB);
      const shown = totals.map((total) => total.toFixed(1)).join(", ");
      process.stderr.write(
        `conformance: ${sent} sent, ${received} received, MiB in use: ${shown}; RSS at the end ${((used.at(-1)?.rss ?? 0) / MIB).toFixed(0)}\n`,
      );
      expect(sent).toBeGreaterThan(2 * received);
      // 8 MiB of pending sends, a 1 MiB receiver queue, a batch or two in flight, and the program itself.
      expect(Math.max(...totals), shown).toBeLessThan(40);
      const half = totals.length >> 1;
      const early = Math.max(...totals.slice(1, half));
      const late = Math.min(...totals.slice(half));
      expect(late, shown).toBeLessThan(early + 1);
    },
    (seconds + 60) * 1000,
  );
});
