import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { extractPrograms, type ReadmeProgram } from "./extract-programs.ts";
import type { FoundProgram } from "./find-programs.ts";
import { parseSteps } from "./steps.ts";

/** Captures a doc comment's text, and the name that follows it. */
const DOC_COMMENT = /\/\*\*(.*?)\*\/\s*(?:(?:export|static|async|class|function) )*(\w*)/gsu;

/** The steps for examples that need any. In a doc comment, an editor would show them to the user. */
const stepsByName: ReadonlyMap<string, readonly string[]> = new Map([
  ["subscribe", ["send notes hello", "prints received hello", "stop"]],
  ["createWorker", ["send drinks tea", "prints billed tea", "stop"]],
  ["createPulsar", ['POST /tickets {"id":"T-1","seats":2}', "prints 202 {", "stop"]],
  ["PulsarServer", ['send orders.paid {"id":7}', "prints shipped order 7", "stop"]],
  // Without handlers, it exits by itself.
  ["forRoot", ["prints successfully started"]],
  [
    "WebSocketGateway",
    ["connect /ws/v2/reader/persistent/public/default/notes", "send notes hello", 'prints "aGVsbG8="', "stop"],
  ],
]);

/** Returns the programs under `@example` in doc comments. Each title is the name that the comment describes. */
export function extractExamples(source: string): readonly ReadmeProgram[] {
  return [...source.matchAll(DOC_COMMENT)].flatMap(({ 1: comment = "", 2: title = "", index }) => {
    if (!comment.includes("@example")) return [];
    const linesBefore = source.slice(0, index).split("\n").length - 1;
    const programs = extractPrograms(comment.replaceAll(/^ *\* ?/gmu, ""));
    if (programs.length === 0) throw new Error(`the @example of ${title} has no ts or js block`);
    const lines = stepsByName.get(title);
    const steps = lines === undefined ? [] : parseSteps(`<!-- test ${lines.join("\n")} -->`);
    return programs.map((program) => ({ ...program, title, steps, line: linesBefore + program.line }));
  });
}

/** Returns the examples in the source files of all packages. */
export function findExamples(repository: string): readonly FoundProgram[] {
  const files = readdirSync(join(repository, "packages")).flatMap((name) => {
    const folder = `packages/${name}/src`;
    if (!existsSync(join(repository, folder))) return [];
    const paths = readdirSync(join(repository, folder), { recursive: true, encoding: "utf8" });
    return paths.filter((path) => path.endsWith(".ts")).map((path) => `${folder}/${path.replaceAll("\\", "/")}`);
  });
  return files.flatMap((document) =>
    extractExamples(readFileSync(join(repository, document), "utf8")).map((example) => ({
      ...example,
      document,
      name: `${document.replaceAll(/[/.]/gu, "-")}-${example.line}`,
    })),
  );
}
