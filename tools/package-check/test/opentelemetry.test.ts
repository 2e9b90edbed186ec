import { cpSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, inject, it } from "vitest";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { runProgram } from "../src/run-program.ts";

const modules = join(dirname(dirname(fileURLToPath(import.meta.url))), "node_modules");
const use = "new PulsarInstrumentation().disable(); console.log(PulsarInstrumentation.name);";
const files = {
  "main.mjs": `import { PulsarInstrumentation } from "@pulsewire/client/opentelemetry"; ${use}`,
  "main.cjs": `const { PulsarInstrumentation } = require("@pulsewire/client/opentelemetry"); ${use}`,
};

it("doesn't install @opentelemetry/api, and names it in the import error", () => {
  const folder = createOutsideFolder(files);
  for (const file of Object.keys(files)) {
    const { code, output } = runProgram(process.execPath, [file], folder);
    expect(code).toBe(1);
    expect(output).toContain("@opentelemetry/api");
  }
});

it("loads as ESM and CommonJS when @opentelemetry/api is installed", () => {
  const folder = createOutsideFolder(files);
  const copy = (from: string, name: string): void =>
    cpSync(realpathSync(join(from, name)), join(folder, "node_modules", name), { recursive: true });
  copy(join(inject("outside"), "node_modules"), "@pulsewire/client");
  copy(modules, "@opentelemetry/api");
  for (const file of Object.keys(files)) {
    expect(runProgram(process.execPath, [file], folder)).toEqual({ code: 0, output: "PulsarInstrumentation\n" });
  }
});
