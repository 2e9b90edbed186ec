import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { runProgram } from "../src/run-program.ts";
import { bundler, commonjs, modules, node10, nodenext, program, typedProject } from "../src/typed-programs.ts";

describe.each([
  { version: "5.9", folder: "typescript-5.9", modes: [nodenext, commonjs, bundler, node10] },
  // TypeScript 7 removed node10 resolution.
  { version: "7.1", folder: "typescript", modes: [nodenext, commonjs, bundler] },
])("TypeScript $version", ({ folder: compiler, modes, version }) => {
  const tsc = join(modules, compiler, "bin", "tsc");

  it("uses the expected compiler version", () => {
    expect(runProgram(process.execPath, [tsc, "--version"], modules).output).toContain(`Version ${version}.`);
  });

  it.each(modes)("compiles a $type package with $name resolution and without skipLibCheck", (mode) => {
    const folder = createOutsideFolder(typedProject(mode));
    expect(runProgram(process.execPath, [tsc, "-p", "."], folder)).toEqual({ code: 0, output: "" });
  });
});

it("rejects a value of the wrong type", () => {
  const folder = createOutsideFolder({
    "package.json": JSON.stringify({ name: "case", private: true, type: "module" }),
    "main.ts": program.replace("value: text", "value: 1"),
    "tsconfig.json": JSON.stringify({
      compilerOptions: {
        strict: true,
        noEmit: true,
        types: ["node"],
        typeRoots: [join(modules, "@types")],
        ...nodenext.options,
      },
      files: ["main.ts"],
    }),
  });
  const { code, output } = runProgram(process.execPath, [join(modules, "typescript", "bin", "tsc"), "-p", "."], folder);
  expect(code).not.toBe(0);
  expect(output).toContain("Type 'number' is not assignable to type 'string'");
});
