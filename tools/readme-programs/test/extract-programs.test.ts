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
    { title: "Title", line: 3, language: "ts", runner: "node", source: "one();\n", steps: [] },
    { title: "Next", line: 7, language: "js", runner: "node", source: "two();\nthree();\n", steps: [] },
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

const withSteps = (...steps: string[]): string => [`${fence}ts`, fence, "", "<!-- test", ...steps, "-->"].join("\n");

it("reads the test steps that follow a block, and gives them to no other block", () => {
  const steps = withSteps('send orders {"id": 1}', "GET /orders", 'POST /orders {"id": 2}', "prints billed 1", "stop");
  expect(extractPrograms([`${fence}ts`, fence, steps].join("\n")).map((program) => program.steps)).toEqual([
    [],
    [
      { kind: "send", topic: "orders", value: '{"id": 1}' },
      { kind: "request", method: "GET", path: "/orders", body: undefined },
      { kind: "request", method: "POST", path: "/orders", body: '{"id": 2}' },
      { kind: "prints", text: "billed 1" },
      { kind: "stop" },
    ],
  ]);
});

it("rejects an unknown step", () => {
  expect(() => extractPrograms(withSteps("print billed"))).toThrow('unknown test step "print billed"');
});

it("rejects steps that stop a program without checking its output", () => {
  expect(() => extractPrograms(withSteps("send orders 1", "stop"))).toThrow('follow "prints"');
});
