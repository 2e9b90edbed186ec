import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect } from "vitest";
import { createOutsideFolder, type ProgramFiles } from "./outside-folder.ts";
import { publishedPackages } from "./repository.ts";
import { roundTripFiles, roundTripOutput } from "./round-trip.ts";
import { runProgram } from "./run-program.ts";

/** Creates a folder from which no package resolves, and removes it after the test file. */
export function useEmptyFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "pulsewire-git-")));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Drops the `@` from the imports, as docs/install.md says. */
export function unscoped(files: ProgramFiles): ProgramFiles {
  return Object.fromEntries(
    Object.entries(files).map(([name, text]) => [name, text.replaceAll('"@pulsewire/', '"pulsewire/')]),
  );
}

/** Runs a round trip in both module formats and every command in a project with `pulsewire`. */
export async function expectWorkingInstall(project: string): Promise<void> {
  const folder = createOutsideFolder(unscoped(roundTripFiles), project);
  for (const file of Object.keys(roundTripFiles)) {
    expect(runProgram(process.execPath, [file], folder)).toEqual({ code: 0, output: roundTripOutput });
  }
  for (const { bin = {}, version } of publishedPackages) {
    for (const command of Object.keys(bin)) {
      const result = runProgram(join(project, "node_modules", ".bin", command), ["--version"], project);
      expect(result).toEqual({ code: 0, output: `${version}\n` });
    }
  }
}
