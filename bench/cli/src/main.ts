import { spawn } from "node:child_process";
import { once } from "node:events";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { median, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { EmbeddedBroker } from "@pulsewire/broker";
import { BIN, timeMs } from "./timing.ts";

// On Linux, maxRSS starts at the size of the parent process, which holds the broker's messages.
const REPORT_MEMORY = `data:text/javascript,import { readFileSync } from "node:fs";
  process.on("exit", () => console.error(/VmHWM:\\s+(\\d+)/.exec(readFileSync("/proc/self/status", "utf8"))[1]))`;
const ROUNDS = 21;

const { values } = parseArgs({ options: { lines: { type: "string", default: "250000,1000000,2000000" } } });

const bare: number[] = [];
const help: number[] = [];
for (let round = 0; round < ROUNDS; round++) {
  bare.push(await timeMs(["-e", ""]));
  help.push(await timeMs([BIN, "--help"]));
}
const [bareMs, helpMs] = [median(bare), median(help)];
console.log(
  `Node starts in ${bareMs.toFixed(0)} ms, and --help takes ${helpMs.toFixed(0)} ms: ${withSpread(ratiosOf(help, bare), 1)} times as long.\n`,
);

console.log("| lines | produce, peak RSS MB | read | consume |\n| ---: | ---: | ---: | ---: |");
for (const count of values.lines.split(",").map(Number)) {
  await using broker = await EmbeddedBroker.start({ maxMemoryBytes: 2 ** 31 });
  const common = ["lines", "--service-url", broker.serviceUrl];
  await peakMb(["subscriptions", "create", "lines", "s", "--admin-url", broker.webServiceUrl]);
  const peaks = [
    await peakMb(["produce", ...common], lines(count)),
    await peakMb(["read", ...common]),
    await peakMb(["consume", ...common, "--subscription", "s", "--count", String(count)]),
  ];
  console.log(`| ${count} | ${peaks.join(" | ")} |`);
}

async function peakMb(args: readonly string[], input: Iterable<string> = []): Promise<number> {
  const child = spawn(process.execPath, ["--import", REPORT_MEMORY, BIN, ...args], { env: {} });
  Readable.from(input).pipe(child.stdin);
  child.stdout.resume();
  const [report, [code]] = await Promise.all([text(child.stderr), once(child, "exit")]);
  if (code !== 0) throw new Error(`pulsewire ${args.join(" ")} failed: ${report}`);
  return Math.round(Number(report.trim().split("\n").at(-1)) / 1024);
}

function* lines(count: number): Generator<string> {
  for (let done = 0; done < count; done += 1000) yield `${"x".repeat(99)}\n`.repeat(Math.min(1000, count - done));
}
