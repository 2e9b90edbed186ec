import { join } from "node:path";
import { expect, it } from "vitest";
import { createOutsideFolder } from "../../src/outside-folder.ts";
import { npm } from "../../src/package-managers.ts";
import { roundTripFiles, roundTripOutput } from "../../src/round-trip.ts";
import { runProgram } from "../../src/run-program.ts";

/** The minimum supported version, and the latest of each release line available on npm. */
const versions = ["20.19.0", "20.20.2", "22.24.0", "24.24.0"];
const platform = `node-${process.platform === "win32" ? "win" : process.platform}-${process.arch}`;

it.each(versions)("runs on Node %s, as an ES module and as CommonJS, without a warning", (version) => {
  const folder = createOutsideFolder({ ...roundTripFiles, "package.json": '{ "private": true }' });
  npm(["install", `${platform}@${version}`], folder);
  const node = join(folder, "node_modules", platform, "bin", process.platform === "win32" ? "node.exe" : "node");
  expect(runProgram(node, ["--version"], folder).output).toBe(`v${version}\n`);
  for (const program of Object.keys(roundTripFiles)) {
    expect(runProgram(node, [program], folder)).toEqual({ code: 0, output: roundTripOutput });
  }
});
