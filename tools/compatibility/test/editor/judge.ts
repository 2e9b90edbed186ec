import type { CompilerError } from "./compilers.ts";

/** A name, the code, and the text that names the cause. `[[wrong => right]]` marks the mistake and its correction. */
export type Mistake = readonly [name: string, code: string, cause: string];

export type Flaw = "no error" | "several errors" | "wrong place" | "hidden cause" | "too long";

const MARK = /\[\[(.*?) => (.*?)\]\]/;
/** Every error of an overloaded call starts with these lines, so they do not count. */
const OVERLOAD_HEADING = /^No overload matches this call\.\s+(The last overload gave the following error\.\s+)?/;

export const wrongCode = ([, code]: Mistake): string => code.replace(MARK, "$1");
export const rightCode = ([, code]: Mistake): string => code.replace(MARK, "$2");

/** Returns the first reason why the errors of a mistake are not good, or undefined if they are. */
export function flawOf([, code, cause]: Mistake, errors: readonly CompilerError[]): Flaw | undefined {
  const [error, ...others] = errors;
  if (error === undefined) return "no error";
  if (others.length > 0) return "several errors";
  const start = code.search(MARK);
  const end = start + (MARK.exec(code)?.[1]?.length ?? 0);
  if (error.offset < start || error.offset >= end) return "wrong place";
  const firstLines = error.text.replace(OVERLOAD_HEADING, "").split("\n", 2);
  if (!firstLines.some((line) => line.includes(cause))) return "hidden cause";
  return error.text.length > 600 ? "too long" : undefined;
}
