import { expect, it } from "vitest";
import { createProgram, declarationFile, exportsOf, moduleOf } from "../src/declarations.ts";
import { findBreaks } from "../src/find-breaks.ts";
import { isPublic, publicExports, releaseFile, releases } from "../src/releases.ts";

it("keeps every type, member, option and parameter of every release", { timeout: 300_000 }, () => {
  const apis = releases.map((release) => ({
    release,
    file: releaseFile(release, "api.d.ts"),
    exports: publicExports(release),
  }));
  // The releases share one program, because loading the current declarations takes most of the time.
  const program = createProgram(
    apis.flatMap(({ file, exports }) => [file, ...Object.keys(exports).map(declarationFile)]),
  );
  const checker = program.getTypeChecker();

  for (const { release, file, exports } of apis) {
    // An unresolved type would be `any` and match everything.
    const errors = program.getSemanticDiagnostics(program.getSourceFile(file)).map((error) => error.messageText);
    expect(errors, release).toEqual([]);
    const modules = [...exportsOf(checker, moduleOf(program, file))].filter(([entry]) => isPublic(entry));
    expect(modules.map(([entry]) => entry).sort(), release).toEqual(Object.keys(exports).sort());

    const breaks = modules.flatMap(([entry, released]) => {
      const current = moduleOf(program, declarationFile(entry));
      return findBreaks(checker, released, current, exports[entry] ?? []);
    });
    expect([...new Set(breaks)], release).toEqual([]);
  }
});
