import { readFile } from "node:fs/promises";

/** Returns the last warnings and errors in an Apache Pulsar log, which is deleted with its instance. Never rejects. */
export async function reportLog(file: string): Promise<string> {
  const log = await readFile(file, "utf8").catch(() => "");
  // Recovery after a kill warns about every ledger that it fences.
  const lines = log.match(/^\S+ (?:WARN|ERROR) (?!.* fenced by).{0,300}/gm) ?? [];
  return ["Last warnings in the broker's log:", ...lines.slice(-40)].join("\n  ");
}
