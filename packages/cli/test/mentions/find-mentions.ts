/** A command or a lone flag in a text. */
export interface Mention {
  readonly line: number;
  /** Without quotes. The first word is a program, one of the given commands, or a flag. */
  readonly words: readonly string[];
  /** Whether it is a line of a shell block, which must have all its arguments. */
  readonly isComplete: boolean;
}

const QUOTE = /["'`]/.source;
/** A quoted string, a placeholder or plain text. A pipe, redirection, comment or closing quote ends the command. */
const WORD = /(?:[\w-]+=)?(?:'[^'\n]*'|"[^"\n]*")|(?!#|\d>)(?:\$\{[^}]*\}|<[\w-]+>|[^\s"'`|<>;&()\\])+/.source;
/** Not a path, a scope, or the value of another tool's flag. */
const PROGRAM = /(?<![\w@./-]|--(?!yes )[\w-]+ )pulsewire(?:-broker|-gateway)?/.source;
/** Not a decrement. */
const FLAG = /(?<![\w-]|(?:if|while) \(|\w\[)--[a-z][\w-]*/.source;
/** A line break inside a shell command, a concatenated string or a comment. */
const CONTINUATION = /\\\n|["'`] \+\n *["'`]|(?<=\n) *(?:\*|\/\/)(?= )/g;

/**
 * Returns the mentions in Markdown or in source code.
 * @param commands the commands to find without the program's name, at the start of inline code or of a quote
 */
export function findMentions(text: string, format: "markdown" | "source", commands: readonly string[]): Mention[] {
  const opening = format === "markdown" ? "`" : QUOTE;
  const patterns = [
    // Only a quoted command can continue on the next line.
    `(?<=${QUOTE}(?:npx )?)${PROGRAM}(?:\\s+(?:${WORD}))+`,
    `${PROGRAM}(?: +(?:${WORD}))+`,
    ...commands.map((name) => `(?<=${opening})${name}(?=\\s+(?!and |or )[a-z-])(?:\\s+(?:${WORD}))+`),
    format === "markdown" ? `(?<=\`)(?=--[a-z])(?:${WORD})(?:\\s+(?:${WORD}))*` : FLAG,
  ];
  const shellBlocks = format === "markdown" ? [...text.matchAll(/^ *```(?:sh|bash)\b.*?^ *```/gms)] : [];
  // Spaces of the same length keep the offsets valid.
  const joined = text.replace(CONTINUATION, (found) => " ".repeat(found.length));
  return [...joined.matchAll(new RegExp(patterns.join("|"), "g"))].map(({ 0: found, index }) => {
    const before = text.slice(0, index);
    const isInShell = shellBlocks.some((block) => index > block.index && index < block.index + block[0].length);
    return {
      line: before.split("\n").length,
      words: (found.match(new RegExp(WORD, "g")) ?? []).map((word) => word.replace(/(["'])(.*)\1$/, "$2")),
      isComplete: isInShell && !before.slice(before.lastIndexOf("\n")).includes("#"),
    };
  });
}
