import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, inject, it } from "vitest";
import { pnpm, yarn } from "../src/package-managers.ts";
import { roundTripFiles, roundTripOutput } from "../src/round-trip.ts";
import { runProgram } from "../src/run-program.ts";

/** Maps package names to tarballs. Dependencies between them must also use tarballs, since they are unpublished. */
function packed(...names: readonly string[]): Readonly<Record<string, string>> {
  const files = readdirSync(inject("outside"));
  return Object.fromEntries(
    names.map((name) => {
      const file = files.find((each) => each.startsWith(`pulsewire-${name}-`) && each.endsWith(".tgz"));
      return [`@pulsewire/${name}`, `file:${join(inject("outside"), file ?? "")}`];
    }),
  );
}

it.each([
  // pnpm catches undeclared dependencies.
  { name: "pnpm", run: pnpm, args: ["install", "--ignore-scripts"] },
  { name: "yarn", run: yarn, args: ["install", "--ignore-scripts", "--no-lockfile"] },
])("runs when installed with $name", ({ name, run, args }) => {
  const folder = mkdtempSync(join(tmpdir(), `pulsewire-${name}-`));
  try {
    const dependencies = packed("client", "broker", "websocket");
    // Yarn unpacks a tarball once for each mention, so list only the packages that others depend on.
    const resolutions = packed("protocol", "client", "gateway");
    const manifest = { private: true, dependencies, resolutions };
    writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
    writeFileSync(join(folder, "pnpm-workspace.yaml"), `overrides: ${JSON.stringify(resolutions)}\n`);
    for (const [path, text] of Object.entries(roundTripFiles)) writeFileSync(join(folder, path), text);
    run(args, folder);
    for (const program of Object.keys(roundTripFiles)) {
      expect(runProgram(process.execPath, [program], folder)).toEqual({ code: 0, output: roundTripOutput });
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
