import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { inject } from "vitest";

declare module "vitest" {
  interface ProvidedContext {
    /** Directory outside the workspace where the tarballs are installed. */
    readonly outside: string;
  }
}

/** File contents by relative path. */
export type ProgramFiles = Readonly<Record<string, string>>;

/** Makes a folder with the given files inside a project, by default the one with the tarballs installed. */
export function createOutsideFolder(files: ProgramFiles, project: string = inject("outside")): string {
  const folder = mkdtempSync(join(project, "case-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
