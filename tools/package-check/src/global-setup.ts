import { mkdtemp, readdir, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";
import { nestPackages } from "./nest-versions.ts";
import { npm, pnpm } from "./package-managers.ts";
import { publishedPackages, repository } from "./repository.ts";

/** The oldest supported version. */
const nest = [...nestPackages("11.2.0"), "@nestjs/platform-fastify@11.2.6", "@nestjs/terminus@11.1.1"];
/** Type packages that our declarations need and users install themselves. */
const types = ["@types/express@5.0.6"];

/** Packs the published packages and installs them with npm outside the workspace. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const outside = await realpath(await mkdtemp(join(tmpdir(), "pulsewire-outside-")));
  try {
    const filters = publishedPackages.map(({ name }) => `--filter=${name}`);
    pnpm([...filters, "pack", "--pack-destination", outside], repository);
    const tarballs = (await readdir(outside)).filter((file) => file.endsWith(".tgz"));
    await writeFile(join(outside, "package.json"), `${JSON.stringify({ name: "outside", private: true })}\n`);
    const files = tarballs.map((tarball) => `./${tarball}`);
    const others = [...nest, ...types, "zod@4.7.3"];
    npm(["install", "--ignore-scripts", ...others, ...files], outside);
  } catch (error) {
    await rm(outside, { recursive: true, force: true });
    throw error;
  }
  project.provide("outside", outside);
  return () => rm(outside, { recursive: true, force: true });
}
