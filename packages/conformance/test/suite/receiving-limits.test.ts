import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { checkLink } from "../../../../tools/readme-programs/src/markdown-links.ts";
import { LIMITS } from "../../src/receiving/limits.ts";

it("links each limit of the receiving table to a heading in the docs", () => {
  const index = fileURLToPath(new URL("../../../../docs/README.md", import.meta.url));
  expect(LIMITS.flatMap(({ doc }) => checkLink({ line: 1, target: doc }, index) ?? [])).toEqual([]);
});
