import { mkdtemp, readdir, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";
import { npm, pnpm } from "./package-managers.ts";
import { publishedPackages, repository } from "./repository.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** Folder outside the workspace in which the packed packages are installed. */
    readonly outside: string;
  }
}

/** The oldest major that is supported, beside the newest in the workspace. */
const nest = [
  "@nestjs/common@11.2.14",
  "@nestjs/core@11.2.14",
  "@nestjs/microservices@11.2.12",
  "@nestjs/platform-express@11.2.14",
  "@nestjs/terminus@11.1.1",
  "@nestjs/testing@11.2.14",
];
/** Types that the declarations of a package need, and that its users install themselves. */
const types = ["@types/express@5.0.6"];

/** Packs what would be published and installs it with npm in a new folder outside the workspace. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const outside = await realpath(await mkdtemp(join(tmpdir(), "pulsewire-outside-")));
  try {
    const filters = publishedPackages.map(({ name }) => `--filter=${name}`);
    pnpm([...filters, "pack", "--pack-destination", outside], repository);
    const tarballs = (await readdir(outside)).filter((file) => file.endsWith(".tgz"));
    await writeFile(join(outside, "package.json"), `${JSON.stringify({ name: "outside", private: true })}\n`);
    const files = tarballs.map((tarball) => `./${tarball}`);
    const others = [...nest, ...types];
    npm(["install", "--ignore-scripts", ...others, ...files], outside);
  } catch (error) {
    await rm(outside, { recursive: true, force: true });
    throw error;
  }
  project.provide("outside", outside);
  return () => rm(outside, { recursive: true, force: true });
}
