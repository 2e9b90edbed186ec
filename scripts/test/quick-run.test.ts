import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { publishedPackages } from "../lib/published-packages.mjs";
import { filesTagged, isFilteredOut } from "../test-runner/module-tags.mjs";
import { quickSteps } from "../test-runner/tiers.mjs";

const MAX_FILES = 40;

const files = quickSteps.flatMap(({ fileTag, tags = [] }) =>
  fileTag === undefined ? [] : filesTagged(fileTag).filter((file) => !isFilteredOut(file, tags)),
);

/** Returns the packages that the files load or start, themselves or through their helpers. */
function packagesUsedBy(entries: readonly string[]): string[] {
  const sources = new Set(entries);
  const names: string[] = [];
  for (const file of sources) {
    const imports = readFileSync(file, "utf8").matchAll(/(?:^import (?!type )[^"]*|\.resolve\()"([^"]+)"/gm);
    for (const [, target = ""] of imports) {
      if (target.startsWith(".")) sources.add(join(dirname(file), target));
      else names.push(target.split("/", 2).join("/"));
    }
  }
  return names;
}

it("uses every published package in a behaviour of the quick run", () => {
  const used = packagesUsedBy(files.filter((file) => file.includes(join("test", "behaviours"))));
  const missing = publishedPackages().flatMap(({ name }) => (used.includes(name) ? [] : [name]));
  expect(missing, "tag a behaviour of each of these packages `quick`").toEqual([]);
});

it(`keeps the quick run to ${MAX_FILES} files`, () => {
  expect(files.length, "remove the tag `quick` from another file").toBeLessThanOrEqual(MAX_FILES);
});
