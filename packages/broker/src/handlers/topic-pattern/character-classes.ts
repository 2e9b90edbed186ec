import { type CharacterTest, UnsupportedPattern } from "./pattern-node.ts";

const range =
  (from: string, to: string): CharacterTest =>
  (c) =>
    c >= from.charCodeAt(0) && c <= to.charCodeAt(0);
const any =
  (...tests: readonly CharacterTest[]): CharacterTest =>
  (c) =>
    tests.some((test) => test(c));

const isDigit = range("0", "9");
const isLower = range("a", "z");
const isUpper = range("A", "Z");
const isAlpha = any(isLower, isUpper);
const isAlnum = any(isAlpha, isDigit);
const isGraph = range("!", "~");
const isWhite: CharacterTest = (c) => c === 0x20 || (c >= 0x09 && c <= 0x0d);

/** ASCII letters, digits and underscore. */
export const isWordCharacter: CharacterTest = (c) => isAlnum(c) || c === 0x5f;

export function not(test: CharacterTest): CharacterTest {
  return (c) => !test(c);
}

export const ESCAPED_CLASSES: Readonly<Record<string, CharacterTest>> = {
  d: isDigit,
  D: not(isDigit),
  w: isWordCharacter,
  W: not(isWordCharacter),
  s: isWhite,
  S: not(isWhite),
};

/** POSIX classes such as `[:alpha:]`, which Java writes as `\p{Alpha}`. */
const POSIX_CLASSES: Readonly<Record<string, CharacterTest>> = {
  alnum: isAlnum,
  alpha: isAlpha,
  ascii: (c) => c < 0x80,
  blank: (c) => c === 0x20 || c === 0x09,
  cntrl: (c) => c < 0x20 || c === 0x7f,
  digit: isDigit,
  graph: isGraph,
  lower: isLower,
  print: range(" ", "~"),
  punct: (c) => isGraph(c) && !isAlnum(c),
  space: isWhite,
  upper: isUpper,
  word: isWordCharacter,
  xdigit: any(isDigit, range("a", "f"), range("A", "F")),
};

/** @throws UnsupportedPattern */
export function posixClass(name: string): CharacterTest {
  const test = Object.hasOwn(POSIX_CLASSES, name) ? POSIX_CLASSES[name] : undefined;
  if (test === undefined) throw new UnsupportedPattern(`unknown class [:${name}:]`);
  return test;
}

/** Resolves `\p{name}` to a Unicode or POSIX class. @throws UnsupportedPattern */
export function propertyClass(name: string): CharacterTest {
  const posix = name.toLowerCase();
  if (name.length > 2 && Object.hasOwn(POSIX_CLASSES, posix)) return posixClass(posix);
  const matchers = [name, `Script=${name.replace(/^Is/, "")}`].flatMap((property) => {
    try {
      return [new RegExp(`^\\p{${property}}$`, "u")];
    } catch {
      return [];
    }
  });
  const [matcher] = matchers;
  if (matcher === undefined || !/^\w+$/.test(name)) throw new UnsupportedPattern(`unknown class \\p{${name}}`);
  return (c) => matcher.test(String.fromCodePoint(c));
}

export function ignoringCase(test: CharacterTest): CharacterTest {
  return (c) => {
    if (test(c)) return true;
    const character = String.fromCodePoint(c);
    return [character.toLowerCase(), character.toUpperCase()].some((other) => test(other.codePointAt(0) ?? c));
  };
}
