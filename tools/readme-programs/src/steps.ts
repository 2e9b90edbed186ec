/** The test's steps while a program runs. docs/contributing/conventions.md describes the syntax. */
export type Step =
  | { readonly kind: "send"; readonly topic: string; readonly value: string }
  | { readonly kind: "request"; readonly method: string; readonly path: string; readonly body: string | undefined }
  | { readonly kind: "connect"; readonly path: string }
  | { readonly kind: "prints"; readonly text: string }
  | { readonly kind: "stop" };

/** Parses the `<!-- test … -->` comment at the start of `text`. Returns no steps if there is none. */
export function parseSteps(text: string): readonly Step[] {
  const lines = /^\s*<!-- test\s(.*?)-->/su.exec(text)?.[1]?.trim().split("\n") ?? [];
  const steps = lines.map((line) => parseStep(line.trim()));
  const stop = steps.findIndex(({ kind }) => kind === "stop");
  if (stop !== -1 && (stop !== steps.length - 1 || steps[stop - 1]?.kind !== "prints")) {
    throw new Error('"stop" must be the last test step and follow "prints", or the test proves nothing');
  }
  return steps;
}

function parseStep(line: string): Step {
  const [verb = "", target = "", ...words] = line.split(" ");
  const rest = words.join(" ");
  if (verb === "send" && rest !== "") return { kind: "send", topic: target, value: rest };
  if (verb === "prints" && target !== "") return { kind: "prints", text: line.slice("prints ".length) };
  if (verb === "connect" && target.startsWith("/")) return { kind: "connect", path: target };
  if (line === "stop") return { kind: "stop" };
  if (/^[A-Z]+$/u.test(verb) && target.startsWith("/")) {
    return { kind: "request", method: verb, path: target, body: rest === "" ? undefined : rest };
  }
  throw new Error(`unknown test step "${line}"`);
}
