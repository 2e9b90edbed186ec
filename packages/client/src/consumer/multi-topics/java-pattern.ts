/** Java's `\p{Alpha}` and the like, which only cover ASCII. A bare slash would look like a name separator. */
const POSIX_CLASSES: ReadonlyMap<string, string> = new Map([
  ["Alnum", "a-zA-Z0-9"],
  ["Alpha", "a-zA-Z"],
  ["ASCII", String.raw`\x00-\x7f`],
  ["Blank", String.raw`\x20\t`],
  ["Cntrl", String.raw`\x00-\x1f\x7f`],
  ["Digit", "0-9"],
  ["Graph", "!-~"],
  ["Lower", "a-z"],
  ["Print", String.raw`\x20-~`],
  ["Punct", String.raw`\x21-\x2f\x3a-\x40\x5b-\x60\x7b-\x7e`],
  ["Space", String.raw`\x20\t-\r`],
  ["Upper", "A-Z"],
  ["XDigit", "0-9a-fA-F"],
]);

const QUOTE = /\\Q(.*?)(?:\\E|$)|\\./gsu;
const ESCAPE = String.raw`\\[pPxu]\{[^{}]*\}|\\[pP].|\\.`;
/** In Java, a bracket at the start of a class does not close it. */
const CLASS = String.raw`\[(\^?)(\]?(?:\\.|[^\\\]])*)\]`;
/** Takes the rest of the pattern, because searching again from each later bracket would take quadratic time. */
const UNCLOSED_CLASS = String.raw`\[.+`;
const TOKEN = new RegExp(String.raw`${ESCAPE}|${CLASS}|${UNCLOSED_CLASS}|\{\d+(?:,\d*)?\}|[\]{}]`, "gsu");
const CLASS_MEMBER = new RegExp(`${ESCAPE}|.`, "gsu");
const SET = /^\\[dDsSwWpP]/;

/**
 * Rewrites a pattern string as JavaScript source for the u flag. Java's syntax is translated or rejected, because
 * JavaScript would read most of it as plain text. What both languages reject is left for `RegExp` to report.
 *
 * @throws SyntaxError for syntax without a translation
 */
export function fromJavaPattern(pattern: string): string {
  const unquoted = pattern.replace(QUOTE, (token, text?: string) => text?.replace(/[^\w/:]/gu, "\\$&") ?? token);
  let hasInnerBracket = false;
  return unquoted.replace(TOKEN, (token, negation?: string, body?: string) => {
    if (body !== undefined) {
      const members: readonly string[] = body.match(CLASS_MEMBER) ?? [];
      hasInnerBracket ||= members.includes("[");
      return `[${negation}${members.map(translateMember).join("")}]`;
    }
    // The Java client has two engines, RE2/J and the JDK's, which disagree about this.
    if (token === "]" && hasInnerBracket)
      throw new SyntaxError("a class within a class, such as [[:alpha:]], is not supported");
    if (token.length === 1) return `\\${token}`;
    if (token === "\\A") return "^";
    if (token === "\\z" || token === "\\Z") return "$";
    const posix = posixClassOf(token);
    if (posix !== undefined) return token.startsWith("\\P") ? `[^${posix}]` : `[${posix}]`;
    return token.startsWith("\\") ? translateEscape(token) : token;
  });
}

function translateMember(member: string, index: number, members: readonly string[]): string {
  const [previous, next] = [members[index - 1] ?? "", members[index + 1] ?? ""];
  if (member === "&" && next === "&") throw new SyntaxError("&& in a character class is not supported");
  // A dash beside a set such as \w is not a range.
  if (member === "-" && (SET.test(previous) || SET.test(next))) return "\\-";
  if (member === "]") return "\\]";
  const posix = posixClassOf(member);
  if (posix !== undefined && member.startsWith("\\P"))
    throw new SyntaxError(`${member} in a character class is not supported`);
  if (posix !== undefined) return posix;
  return member.startsWith("\\") && member !== "\\-" ? translateEscape(member) : member;
}

function translateEscape(token: string): string {
  if (/^\\[aeACEGhHNRVXzZ]$/.test(token)) throw new SyntaxError(`${token} is not supported`);
  if (token.startsWith("\\x{")) return `\\u${token.slice(2)}`;
  if (/^\\[pP].$/.test(token)) return `${token.slice(0, 2)}{${token.slice(2)}}`;
  // The u flag forbids an escape that has no effect.
  return /^\\[\dbBcdDfknpPrsStuvwWx\\^$.*+?()[\]{}|]/.test(token) ? token : token.slice(1);
}

function posixClassOf(token: string): string | undefined {
  return POSIX_CLASSES.get(/^\\[pP]\{(.*)\}$/.exec(token)?.[1] ?? "");
}
