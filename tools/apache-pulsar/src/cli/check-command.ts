import { cacheFolder } from "../distribution/cache-folder.ts";
import { checkRequirements, type Requirement } from "../requirements/check-requirements.ts";

/** Prints the status of each prerequisite. Returns 1 if any is missing, otherwise 0. */
export async function printCheck(version: string): Promise<number> {
  const found = await checkRequirements({ version });
  const format = (name: string, requirement: Requirement): string =>
    requirement.kind === "found" ? `${name} ${requirement.version}` : `${name}: MISSING. ${requirement.reason}`;
  const lines = [
    format("Java", found.java),
    `${format("Maven", found.maven)}${found.isResolved ? " (no longer needed)" : ""}`,
    found.isResolved
      ? `Apache Pulsar ${version}: resolved, see ${cacheFolder()}`
      : `Apache Pulsar ${version}: not resolved yet; the first start downloads about 240 MB`,
    found.ok ? "All prerequisites are met." : "Cannot start a broker: prerequisites are missing.",
  ];
  process.stdout.write(`${lines.join("\n")}\n`);
  return found.ok ? 0 : 1;
}
