import type { TestProject } from "vitest/node";
import { compilePrograms } from "./compile-programs.ts";
import { type FoundProgram, findPrograms, findTutorialFiles } from "./find-programs.ts";
import { checkOutRelease, findReleasedPrograms } from "./last-release/checkout.ts";
import { skipped } from "./last-release/release.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** The programs of the last release that today's docs have changed or dropped. */
    readonly releasedPrograms: readonly FoundProgram[];
    /** Compiler errors by program name. */
    readonly compileErrors: Readonly<Record<string, string>>;
  }
}

/** Compiles the programs once for all test files. */
export default async function setup(project: TestProject): Promise<void> {
  const current = findPrograms();
  if (skipped === "") checkOutRelease();
  const released = skipped === "" ? await findReleasedPrograms(current) : [];
  const compileErrors = compilePrograms([...current, ...released, ...findTutorialFiles()]);
  project.provide("releasedPrograms", released);
  project.provide("compileErrors", Object.fromEntries(compileErrors));
}
