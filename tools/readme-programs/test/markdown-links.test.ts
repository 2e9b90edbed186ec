import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { repository } from "../src/find-programs.ts";
import { anchorsOf, checkLink, findLinks } from "../src/markdown-links.ts";

const findDocuments = (folder: string): string[] =>
  readdirSync(join(repository, folder), { withFileTypes: true }).flatMap((entry) => {
    if (/^(\.|node_modules$|dist$)/u.test(entry.name)) return [];
    const path = join(folder, entry.name);
    return entry.isDirectory() ? findDocuments(path) : path.endsWith(".md") ? [path] : [];
  });

it.each(findDocuments("."))("%s has no broken links", (document) => {
  const file = join(repository, document);
  const problems = findLinks(readFileSync(file, "utf8")).flatMap((link) => {
    const problem = checkLink(link, file);
    return problem === undefined ? [] : [`line ${link.line}, ${link.target}: ${problem}`];
  });
  expect(problems).toEqual([]);
});

it("ignores links inside code", () => {
  const text = ["[a](b.md) and [c](#d)", "`[no](e)` [site](https://example.org)", "```ts", "[x](y)", "```"].join("\n");
  expect(findLinks(text)).toEqual([
    { line: 1, target: "b.md" },
    { line: 1, target: "#d" },
  ]);
});

it("generates the same anchors as GitHub", () => {
  const text = "# Log in with OAuth 2.0\n## Retry later, and put aside\n### From `a-b`\n### From `a-b`";
  const anchors = ["log-in-with-oauth-20", "retry-later-and-put-aside", "from-a-b", "from-a-b-1"];
  expect([...anchorsOf(text)]).toEqual(anchors);
});

it("reports missing files and headings", () => {
  const file = join(repository, "README.md");
  expect(checkLink({ line: 1, target: "nowhere.md" }, file)).toBe("nowhere.md not found");
  expect(checkLink({ line: 1, target: "packages/client#nothing" }, file)).toBe("heading #nothing not found");
  expect(checkLink({ line: 1, target: "packages/client#install" }, file)).toBeUndefined();
});
