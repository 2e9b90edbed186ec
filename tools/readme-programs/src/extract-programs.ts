import { parseSteps, type Step } from "./steps.ts";

/** Programs run in Node directly, or as a test runner's test file. */
export type Runner = "node" | "vitest" | "jest";

export interface ReadmeProgram {
  /** The nearest preceding heading. */
  readonly title: string;
  /** One-based line number of the opening fence. */
  readonly line: number;
  readonly language: "ts" | "js";
  readonly runner: Runner;
  readonly source: string;
  /** From the `<!-- test … -->` comment after the block. */
  readonly steps: readonly Step[];
}

const kinds: ReadonlyMap<string, Pick<ReadmeProgram, "language" | "runner">> = new Map([
  ["ts", { language: "ts", runner: "node" }],
  ["js", { language: "js", runner: "node" }],
  ["ts vitest", { language: "ts", runner: "vitest" }],
  ["js jest", { language: "js", runner: "jest" }],
]);

/** Returns the code blocks marked `ts`, `js`, `ts vitest` or `js jest`. Others, such as `ts fragment`, are skipped. */
export function extractPrograms(markdown: string): readonly ReadmeProgram[] {
  const programs: ReadmeProgram[] = [];
  let title = "";
  let open: { readonly info: string; readonly line: number; readonly body: string[] } | undefined;
  const lines = markdown.split("\n");
  for (const [index, text] of lines.entries()) {
    const fence = /^```(.*)$/u.exec(text);
    if (open !== undefined) {
      if (fence === null) {
        open.body.push(text);
        continue;
      }
      const { info, line, body } = open;
      const kind = kinds.get(info);
      if (kind !== undefined) {
        const steps = parseSteps(lines.slice(index + 1).join("\n"));
        programs.push({ title, line, ...kind, source: `${body.join("\n")}\n`, steps });
      }
      open = undefined;
    } else if (fence !== null) {
      open = { info: (fence[1] ?? "").trim(), line: index + 1, body: [] };
    } else {
      title = /^#+ (.*)$/u.exec(text)?.[1] ?? title;
    }
  }
  return programs;
}
