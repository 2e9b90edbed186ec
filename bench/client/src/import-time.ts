// Compares the time to import the client and KafkaJS, each in a new process.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { publishResults, ratiosOf, withSpread } from "./results.ts";

const { values: flags } = parseArgs({
  options: { rounds: { type: "string", default: "201" }, write: { type: "boolean" } },
});
const FORMATS = [
  { name: "ES module", extension: "mjs", load: "await import", isCached: false },
  { name: "CommonJS", extension: "cjs", load: "require", isCached: false },
  { name: "ES module, with `NODE_COMPILE_CACHE`", extension: "mjs", load: "await import", isCached: true },
] as const;

/** Returns a function that runs a program and reports how long its import took, in milliseconds. */
function prepare(folder: string, format: (typeof FORMATS)[number], name: string): () => number {
  // A file and process.hrtime, because `--eval` and `performance` load parts of Node that an import may need.
  const file = join(folder, `${encodeURIComponent(name).replaceAll("%", "")}.${format.extension}`);
  const program = [
    "const start = process.hrtime.bigint();",
    `${format.load}("${name}");`,
    "const end = process.hrtime.bigint();",
    "console.log(Number(end - start) / 1e6);",
  ];
  writeFileSync(file, program.join("\n"));
  const env = format.isCached ? { NODE_COMPILE_CACHE: join(folder, "cache") } : {};
  const run = (): number => Number(execFileSync(process.execPath, [file], { encoding: "utf8", env }));
  // Fills the caches.
  run();
  return run;
}

const folder = mkdtempSync(fileURLToPath(new URL("../node_modules/.import-time-", import.meta.url)));
const rows = ["| Format | Pulsewire, ms | KafkaJS, ms | Ratio |", "| --- | ---: | ---: | ---: |"];
try {
  for (const format of FORMATS) {
    const ours = { run: prepare(folder, format, "@pulsewire/client"), times: [] as number[] };
    const theirs = { run: prepare(folder, format, "kafkajs"), times: [] as number[] };
    for (let round = 0; round < Number(flags.rounds); round++) {
      for (const { run, times } of round % 2 === 0 ? [ours, theirs] : [theirs, ours]) times.push(run());
    }
    const ratios = ratiosOf(ours.times, theirs.times);
    const cells = [format.name, withSpread(ours.times, 0), withSpread(theirs.times, 0), withSpread(ratios, 2)];
    rows.push(`| ${cells.join(" | ")} |`);
  }
} finally {
  rmSync(folder, { recursive: true });
}
await publishResults(new URL("../README.md", import.meta.url), "import-time", rows.join("\n"), flags.write);
