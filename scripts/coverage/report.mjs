// Reports the published functions that no test has run.
import { readdirSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { publishedPackages } from "../lib/published-packages.mjs";
import { repository } from "../pnpm.mjs";
import { measure } from "./measure.mjs";

const MAX_LISTED = 20;
const FULL_LIST = join(".pulsewire", "coverage.txt");

/**
 * Writes the full list, and returns a summary.
 * @param {string} folder has the recordings
 */
export async function reportCoverage(folder) {
  const sources = publishedPackages()
    .map((each) => join(each.folder, "src"))
    .flatMap((src) => readdirSync(src, { recursive: true, encoding: "utf8" }).map((file) => join(src, file)))
    .filter((file) => /(?<!\.d)\.ts$/.test(file) && !file.includes(`${sep}src${sep}gen${sep}`));
  const functions = await measure(folder, sources);
  const unrun = functions
    .filter(({ hasRun, isInUnrun }) => !hasRun && !isInUnrun)
    .sort((a, b) => b.lines - a.lines)
    .map(({ file, name, line, lines }) => `${lines} lines: ${name} in ${relative(repository, file)}:${line}`);
  writeFileSync(join(repository, FULL_LIST), `${unrun.join("\n")}\n`);
  const count = functions.filter(({ hasRun }) => hasRun).length;
  const percent = ((100 * count) / functions.length).toFixed(1);
  return [
    `The tests ran ${count} of ${functions.length} published functions (${percent}%). ${FULL_LIST} lists the others. The largest:`,
    ...unrun.slice(0, MAX_LISTED).map((line) => `  ${line}`),
  ].join("\n");
}
