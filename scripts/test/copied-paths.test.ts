import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { copiedPaths, publishedPackages } from "../lib/published-packages.mjs";

// npm allows patterns in `files`, but a git install copies each entry as a path. Only the long tier runs that install.
it("has every path that a git install copies", () => {
  const paths = publishedPackages().flatMap((each) => copiedPaths(each).map((path) => join(each.folder, path)));
  expect(paths.length).toBeGreaterThan(0);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});
