import { expect, it } from "vitest";
import { extractPrograms } from "../src/extract-programs.ts";

const fence = "```";

it("finds TypeScript and JavaScript blocks under their heading", () => {
  const text = [
    "# Title",
    "",
    `${fence}ts`,
    "one();",
    fence,
    "## Next",
    `${fence}js`,
    "two();",
    "three();",
    fence,
  ].join("\n");
  expect(extractPrograms(text)).toEqual([
    { title: "Title", line: 3, language: "ts", runner: "node", source: "one();\n" },
    { title: "Next", line: 7, language: "js", runner: "node", source: "two();\nthree();\n" },
  ]);
});

it("skips other languages and fragments", () => {
  const text = [`${fence}sh`, "npm test", fence, `${fence}ts fragment`, "x", fence, fence, "plain", fence].join("\n");
  expect(extractPrograms(text)).toEqual([]);
});

it("ignores headings inside code blocks", () => {
  const text = ["# Right", `${fence}sh`, "# a comment", fence, `${fence}ts`, fence].join("\n");
  expect(extractPrograms(text).map(({ title }) => title)).toEqual(["Right"]);
});

it("detects the test runner from the fence", () => {
  const text = [`${fence}ts vitest`, "one();", fence, `${fence}js jest`, "two();", fence].join("\n");
  expect(extractPrograms(text).map(({ language, runner }) => [language, runner])).toEqual([
    ["ts", "vitest"],
    ["js", "jest"],
  ]);
});
