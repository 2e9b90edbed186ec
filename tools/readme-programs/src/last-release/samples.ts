import { cpSync, mkdtempSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import { shell } from "@pulsewire/package-check/shell";
import { repository } from "../find-programs.ts";
import { releaseFolder } from "./checkout.ts";

/** Each sample comes after those that it imports. */
const SAMPLES = [
  "messages",
  "dashboard",
  "telemetry-agent",
  "alerts-worker",
  "gateway",
  "start",
  "quickstart",
  "outbox",
];

/** Type-checks and builds the release's samples with today's packages. Returns the folder that has them. */
export async function buildSamples(): Promise<string> {
  const root = mkdtempSync(join(releaseFolder, "samples-"));
  const apps = join(root, "apps");
  cpSync(join(releaseFolder, "apps"), apps, { recursive: true });
  for (const name of ["node_modules", "packages", "scripts", "tools"]) {
    symlinkSync(join(repository, name), join(root, name), "junction");
  }
  for (const name of readdirSync(repository).filter((file) => file.startsWith("tsconfig."))) {
    cpSync(join(repository, name), join(root, name));
  }
  const PATH = [join(repository, "node_modules", ".bin"), process.env["PATH"]].join(delimiter);
  for (const name of SAMPLES) {
    const cwd = join(apps, name);
    // pnpm's links are relative, so those in the copy lead to the release's other samples.
    const links = { recursive: true, verbatimSymlinks: true };
    cpSync(join(repository, "apps", name, "node_modules"), join(cwd, "node_modules"), links);
    const { build, typecheck } = JSON.parse(readFileSync(join(cwd, "package.json"), "utf8")).scripts;
    // Vite checks no types.
    await shell(build.includes("vite") ? `${typecheck} && ${build}` : build, cwd, { PATH });
  }
  return apps;
}
