import { cacheFolder, pulsarVersion } from "../distribution/cache-folder.ts";
import { checkRequirements, type Requirement } from "../requirements/check-requirements.ts";

/** Prints the status of each prerequisite. Returns 1 if any is missing, otherwise 0. */
export async function printCheck(): Promise<number> {
  const found = await checkRequirements();
  const format = (name: string, requirement: Requirement): string =>
    requirement.kind === "found" ? `${name} ${requirement.version}` : `${name}: MISSING. ${requirement.reason}`;
  const lines = [
    format("Java", found.java),
    `${format("Maven", found.maven)}${found.isResolved ? " (no longer needed)" : ""}`,
    found.isResolved
      ? `Apache Pulsar ${pulsarVersion}: resolved, see ${cacheFolder()}`
      : `Apache Pulsar ${pulsarVersion}: not resolved yet; the first start downloads about 317 jars (235 MB)`,
    found.ok ? "All prerequisites are met." : "Cannot start a broker: prerequisites are missing.",
  ];
  process.stdout.write(`${lines.join("\n")}\n`);
  return found.ok ? 0 : 1;
}
