import { mkdtempSync, readdirSync, realpathSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { npm } from "./package-managers.ts";

/** Returns the packages of Nest that share one version. */
export function nestPackages(version: string): string[] {
  return ["common", "core", "microservices", "platform-express", "testing"].map((name) => `@nestjs/${name}@${version}`);
}

/**
 * Creates a project with the packed packages and the newest supported Nest. Its version is not pinned, because the
 * transport wraps some of Nest's private methods, which any release can change.
 */
export function installNewestNest(tarballFolder: string): string {
  const project = realpathSync(mkdtempSync(join(tmpdir(), "pulsewire-newest-nest-")));
  writeFileSync(join(project, "package.json"), JSON.stringify({ name: "newest-nest", private: true }));
  const tarballs = readdirSync(tarballFolder).filter((file) => file.endsWith(".tgz"));
  const files = tarballs.map((file) => join(tarballFolder, file));
  const others = ["@nestjs/platform-fastify@12", "@nestjs/terminus@12", "zod@4"];
  npm(["install", "--ignore-scripts", ...nestPackages("12"), ...others, ...files], project);
  return project;
}
