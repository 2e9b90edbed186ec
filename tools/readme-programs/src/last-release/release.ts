// The last release, read from git. Programs that follow its user docs must keep working.
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isStrict } from "@pulsewire/apache-pulsar";
import { LAST_RELEASE } from "@pulsewire/conformance/last-release";
import { repository } from "../find-programs.ts";

const hasCommit =
  spawnSync("git", ["cat-file", "-e", `${LAST_RELEASE.commit}^{commit}`], { cwd: repository }).status === 0;

const problem = `this clone lacks commit ${LAST_RELEASE.commit}; run git fetch --unshallow`;
if (!hasCommit && isStrict()) throw new Error(problem);

/** A title suffix that says why the tests of the release are skipped, or an empty string if they run. */
export const skipped: string = hasCommit ? "" : ` (skipped: ${problem})`;

export function git(...args: readonly string[]): Buffer {
  return execFileSync("git", args, { cwd: repository, maxBuffer: Number.POSITIVE_INFINITY });
}

/** Returns the changelog's sections for everything after the release. */
export function laterChanges(): string {
  const changelog = readFileSync(join(repository, "CHANGELOG.md"), "utf8");
  const end = changelog.indexOf(`\n## ${LAST_RELEASE.version}\n`);
  if (end === -1) throw new Error(`the changelog has no section for ${LAST_RELEASE.version}`);
  return changelog.slice(0, end);
}
