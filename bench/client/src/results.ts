import { readFile, writeFile } from "node:fs/promises";
import { cpus } from "node:os";

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? 0;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? 0) + upper) / 2;
}

/** Formats the median, followed by the lowest and highest value. */
export function withSpread(values: readonly number[], digits: number): string {
  const [middle, low, high] = [median(values), Math.min(...values), Math.max(...values)].map((n) => n.toFixed(digits));
  return `${middle} (${low}–${high})`;
}

/** Divides each round's figure by the other side's figure of the same round, which cancels slow changes of the machine. */
export function ratiosOf(ours: readonly number[], theirs: readonly number[]): number[] {
  if (ours.length !== theirs.length) throw new Error(`cannot compare ${ours.length} rounds with ${theirs.length}`);
  return ours.map((value, round) => value / (theirs[round] ?? Number.NaN));
}

/** Prints results with their command and machine. With `write`, they also replace the README's marked section. */
export async function publishResults(readme: URL, section: string, markdown: string, write = false): Promise<void> {
  // Where the results go does not affect them.
  const options = process.argv
    .slice(2)
    .filter((argument, at, all) => !/^--(?:write|json)\b/.test(argument) && all[at - 1] !== "--json");
  const machine = `Node ${process.versions.node} on ${cpus().length} cores of an ${cpus()[0]?.model ?? "unknown CPU"}`;
  const text = `${machine}${options.length === 0 ? "" : `, with \`${options.join(" ")}\``}.\n\n${markdown}`;
  console.log(text);
  if (!write) return;
  const marked = new RegExp(`(?<=<!-- ${section} -->\n)[^]*?(?=<!-- end -->)`);
  const old = await readFile(readme, "utf8");
  if (!marked.test(old)) throw new Error(`${readme.pathname} has no section marked "${section}"`);
  await writeFile(
    readme,
    old.replace(marked, () => `${text}\n`),
  );
}
