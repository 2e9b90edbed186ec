import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { distributionFolder } from "../../src/distribution/cache-folder.ts";
import { cachedClassPath } from "../../src/distribution/class-path.ts";

let cache: string;
beforeEach(async () => {
  cache = await mkdtemp(join(tmpdir(), "cache-"));
  vi.stubEnv("PULSEWIRE_CACHE", cache);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(cache, { recursive: true, force: true });
});

const cacheJars = async (...names: readonly string[]): Promise<string> => {
  const classPath = names.map((name) => join(cache, name)).join(delimiter);
  await mkdir(await distributionFolder("5.0.1"), { recursive: true });
  await writeFile(join(await distributionFolder("5.0.1"), "classpath"), classPath);
  return classPath;
};

it("caches the classpath by version and POM hash under PULSEWIRE_CACHE", async () => {
  expect(await distributionFolder("5.0.1")).toMatch(new RegExp(`^${cache}.apache-pulsar-5.0.1-[0-9a-f]{12}$`, "u"));
});

it("returns the cached classpath only if all its jars exist", async () => {
  const classPath = await cacheJars("a.jar", "b.jar");
  await writeFile(join(cache, "a.jar"), "");
  expect(await cachedClassPath("5.0.1")).toBeUndefined();
  await writeFile(join(cache, "b.jar"), "");
  expect(await cachedClassPath("5.0.1")).toBe(classPath);
});

it("returns undefined for an empty cache", async () => {
  expect(await cachedClassPath("5.0.1")).toBeUndefined();
});
