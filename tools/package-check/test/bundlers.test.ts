import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { expect, inject, it } from "vitest";
import webpack from "webpack";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { roundTripFiles, roundTripOutput } from "../src/round-trip.ts";
import { runProgram } from "../src/run-program.ts";

/** Must stay external, because it loads its WebAssembly by relative path. */
const zstd = "@foxglove/wasm-zstd";

/** Runs a bundle in a directory where no other package resolves. */
async function expectSelfContained(bundle: (from: string, to: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-bundle-"));
  try {
    await bundle(createOutsideFolder(roundTripFiles), folder);
    const from = join(inject("outside"), "node_modules", zstd);
    cpSync(from, join(folder, "node_modules", zstd), { recursive: true });
    expect(runProgram(process.execPath, ["main.cjs"], folder)).toEqual({ code: 0, output: roundTripOutput });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

it("runs when bundled with esbuild", async () => {
  await expectSelfContained(async (from, to) => {
    const { warnings } = await build({
      entryPoints: [join(from, "main.mjs")],
      outfile: join(to, "main.cjs"),
      bundle: true,
      platform: "node",
      target: "node20",
      external: [zstd],
      logLevel: "silent",
    });
    expect(warnings).toEqual([]);
  });
});

it("runs when bundled with webpack", async () => {
  await expectSelfContained(async (from, to) => {
    const compiler = webpack({
      mode: "production",
      target: "node20",
      context: from,
      entry: "./main.mjs",
      output: { path: to, filename: "main.cjs" },
      externals: { [zstd]: `commonjs ${zstd}` },
      optimization: { minimize: false },
      // Optional dependencies of ws and the client.
      ignoreWarnings: [/'(bufferutil|utf-8-validate|avsc)'/u],
    });
    const stats = await promisify(compiler.run.bind(compiler))();
    expect(stats?.toString({ all: false, errors: true, warnings: true })).toBe("");
  });
});
