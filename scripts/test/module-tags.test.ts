import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { isFilteredOut } from "../test-runner/module-tags.mjs";

it("rules out a file only if a filter excludes one of its module tags", () => {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-tags-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "a.test.ts");
  // Vitest would take the whole comment for a tag of this file.
  const tag = (name: string): string => `// @module-${"tag"} ${name}`;
  writeFileSync(file, [tag("quick"), tag("long-on-pulsar"), 'it("a", { tags: "long" })'].join("\r\n"));
  const filters = [["!long-on-pulsar"], ["!long", "!proxy"], ["!quick || long"], ["long"], []];
  expect(filters.map((each) => isFilteredOut(file, each))).toEqual([true, false, false, false, false]);
});
