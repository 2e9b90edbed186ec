import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { LAST_RELEASE } from "@pulsewire/conformance/last-release";
import { type FoundProgram, repository } from "../find-programs.ts";
import { applyStep, deliberateBreaks } from "./deliberate-breaks.ts";
import { git, laterChanges } from "./release.ts";

/** Contains the release's files, after the upgrade steps. */
export const releaseFolder: string = join(repository, ".pulsewire", "last-release");

export function checkOutRelease(): void {
  rmSync(releaseFolder, { recursive: true, force: true });
  mkdirSync(releaseFolder, { recursive: true });
  const paths = ["README.md", "docs", "packages", "apps", "tools/readme-programs", "tsconfig.base.json", ":!*/test/*"];
  execFileSync("tar", ["-x"], { cwd: releaseFolder, input: git("archive", LAST_RELEASE.commit, ...paths) });
  for (const each of deliberateBreaks) {
    const file = join(releaseFolder, each.file);
    writeFileSync(file, applyStep(readFileSync(file, "utf8"), each, laterChanges()));
  }
}

/** Returns the release's programs, except those that are among `current` with the same test steps. */
export async function findReleasedPrograms(current: readonly FoundProgram[]): Promise<readonly FoundProgram[]> {
  // Only the release's own finder knows how to join the fragments of its pages.
  const finder = pathToFileURL(join(releaseFolder, "tools/readme-programs/src/find-programs.ts"));
  const { findPrograms }: typeof import("../find-programs.ts") = await import(finder.href);
  const keyOf = ({ language, runner, source, steps }: FoundProgram): string =>
    JSON.stringify([language, runner, source, steps]);
  const covered = new Set(current.map(keyOf));
  return findPrograms()
    .filter((program) => !covered.has(keyOf(program)))
    .map((program) => ({
      ...program,
      document: `${LAST_RELEASE.version}:${program.document}`,
      name: `released-${program.name}`,
    }));
}
