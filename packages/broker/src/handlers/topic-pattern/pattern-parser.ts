import { ESCAPED_CLASSES, ignoringCase, not, posixClass, propertyClass } from "./character-classes.ts";
import { type CharacterTest, type PatternNode, UnsupportedPattern } from "./pattern-node.ts";

/** Limits on group nesting and quantifier counts. */
const MAX_DEPTH = 100;
const MAX_REPEAT = 1000;

const CONTROL_CHARACTERS: Readonly<Record<string, number>> = { t: 9, n: 10, v: 11, f: 12, r: 13, a: 7, e: 27 };

interface Flags {
  readonly ignoresCase: boolean;
  readonly dotMatchesAll: boolean;
}

/**
 * Parses the regular expression syntax common to RE2 and Java.
 *
 * @throws UnsupportedPattern if the pattern is malformed or cannot be matched in linear time
 */
export function parsePattern(text: string): PatternNode {
  return new PatternParser(Array.from(text)).parse();
}

class PatternParser {
  readonly #text: readonly string[];
  #pos = 0;
  #depth = 0;
  #flags: Flags = { ignoresCase: false, dotMatchesAll: false };

  constructor(text: readonly string[]) {
    this.#text = text;
  }

  parse(): PatternNode {
    const node = this.#choice();
    if (this.#pos < this.#text.length) throw new UnsupportedPattern("unmatched )");
    return node;
  }

  /** Parses alternatives up to the end of the group, which is also the scope of inline flags. */
  #choice(): PatternNode {
    if (++this.#depth > MAX_DEPTH) throw new UnsupportedPattern("groups are nested too deeply");
    const flags = this.#flags;
    const nodes = [this.#sequence()];
    while (this.#take("|")) nodes.push(this.#sequence());
    this.#flags = flags;
    this.#depth--;
    return { kind: "choice", nodes };
  }

  #sequence(): PatternNode {
    const nodes: PatternNode[] = [];
    while (this.#pos < this.#text.length && this.#peek() !== "|" && this.#peek() !== ")") {
      if (this.#takeAll("\\Q")) {
        const literals = this.#quoted();
        const last = literals.pop();
        nodes.push(...literals);
        if (last !== undefined) nodes.push(this.#quantified(last));
      } else {
        nodes.push(this.#quantified(this.#atom()));
      }
    }
    return { kind: "sequence", nodes };
  }

  #quantified(node: PatternNode): PatternNode {
    const bounds = this.#quantifier();
    if (bounds === undefined) return node;
    // Greedy and lazy quantifiers are equivalent for a full match. Possessive ones are not.
    this.#take("?");
    if (this.#peek() === "+" || this.#quantifier() !== undefined) throw new UnsupportedPattern("nested quantifiers");
    return { kind: "repeat", node, ...bounds };
  }

  #quantifier(): { min: number; max: number } | undefined {
    if (this.#take("*")) return { min: 0, max: Number.POSITIVE_INFINITY };
    if (this.#take("+")) return { min: 1, max: Number.POSITIVE_INFINITY };
    if (this.#take("?")) return { min: 0, max: 1 };
    if (this.#peek() !== "{") return undefined;
    const found = /^\{(\d{1,4})(,(\d{1,4})?)?\}/.exec(this.#text.slice(this.#pos, this.#pos + 12).join(""));
    if (found === null) throw new UnsupportedPattern("invalid quantifier");
    this.#pos += found[0].length;
    const min = Number(found[1]);
    const max = found[2] === undefined ? min : Number(found[3] ?? Number.POSITIVE_INFINITY);
    if (min > max || min > MAX_REPEAT || (max > MAX_REPEAT && Number.isFinite(max))) {
      throw new UnsupportedPattern("quantifier out of range");
    }
    return { min, max };
  }

  #atom(): PatternNode {
    const character = this.#next();
    switch (character) {
      case "(":
        return this.#group();
      case "[":
        return this.#character(this.#class());
      case ".": {
        const { dotMatchesAll } = this.#flags;
        return { kind: "character", test: (c) => dotMatchesAll || (c !== 10 && c !== 13) };
      }
      case "^":
        return { kind: "assertion", holds: "start" };
      case "$":
        return { kind: "assertion", holds: "end" };
      case "\\":
        return this.#escape();
      case "*":
      case "+":
      case "?":
      case "{":
        throw new UnsupportedPattern("nothing to repeat");
      default:
        return this.#character(literal(character));
    }
  }

  #group(): PatternNode {
    const flags = this.#flags;
    if (this.#take("?") && !this.#groupHead()) return { kind: "sequence", nodes: [] };
    const node = this.#choice();
    if (!this.#take(")")) throw new UnsupportedPattern("missing )");
    this.#flags = flags;
    return node;
  }

  /** Parses what follows `(?`. Returns false for a flags-only group such as `(?i)`. */
  #groupHead(): boolean {
    const head = this.#text.slice(this.#pos, this.#pos + 64).join("");
    const name = /^P?<[A-Za-z]\w*>/.exec(head);
    if (name !== null) {
      this.#pos += name[0].length;
      return true;
    }
    const found = /^([is]*)(?:-([is]+))?([:)])/.exec(head);
    if (found === null) throw new UnsupportedPattern(`group (?${head.slice(0, 4)}`);
    this.#pos += found[0].length;
    const [, on = "", off = ""] = found;
    this.#flags = {
      ignoresCase: (this.#flags.ignoresCase || on.includes("i")) && !off.includes("i"),
      dotMatchesAll: (this.#flags.dotMatchesAll || on.includes("s")) && !off.includes("s"),
    };
    return found[3] === ":";
  }

  #escape(): PatternNode {
    const character = this.#next();
    switch (character) {
      case "A":
        return { kind: "assertion", holds: "start" };
      case "z":
      case "Z":
        return { kind: "assertion", holds: "end" };
      case "b":
        return { kind: "assertion", holds: "word-boundary" };
      case "B":
        return { kind: "assertion", holds: "non-word-boundary" };
      default:
        return this.#character(this.#escapedTest(character));
    }
  }

  /** Parses an escape sequence inside or outside a character class. */
  #escapedTest(character: string): CharacterTest {
    const code = this.#escapedCode(character);
    if (code !== undefined) return (c) => c === code;
    const escaped = Object.hasOwn(ESCAPED_CLASSES, character) ? ESCAPED_CLASSES[character] : undefined;
    if (escaped !== undefined) return escaped;
    if (character !== "p" && character !== "P") throw new UnsupportedPattern(`escape \\${character}`);
    const rest = this.#text.slice(this.#pos, this.#pos + 64).join("");
    const found = /^(?:\{(\^?)(\w{1,40})\}|(\p{L}))/u.exec(rest);
    if (found === null) throw new UnsupportedPattern(`escape \\${character}`);
    this.#pos += found[0].length;
    const test = propertyClass(found[2] ?? found[3] ?? "");
    return (character === "P") === (found[1] === "^") ? test : not(test);
  }

  /** Returns the code point of a single-character escape, or undefined for a class escape. */
  #escapedCode(character: string): number | undefined {
    if (/[^A-Za-z0-9]/.test(character)) return character.codePointAt(0);
    if (Object.hasOwn(CONTROL_CHARACTERS, character)) return CONTROL_CHARACTERS[character];
    if (character !== "x") return undefined;
    const found = /^(?:\{([0-9a-fA-F]{1,6})\}|([0-9a-fA-F]{2}))/.exec(
      this.#text.slice(this.#pos, this.#pos + 8).join(""),
    );
    if (found === null) throw new UnsupportedPattern("escape \\x");
    this.#pos += found[0].length;
    return Number.parseInt(found[1] ?? found[2] ?? "", 16);
  }

  /** Parses a character class after its `[`. */
  #class(): CharacterTest {
    const isNegated = this.#take("^");
    const tests: CharacterTest[] = [];
    for (let isFirst = true; isFirst || this.#peek() !== "]"; isFirst = false) {
      if (this.#takeAll("[:")) {
        const end = this.#text.indexOf(":", this.#pos);
        if (end < 0 || this.#text[end + 1] !== "]") throw new UnsupportedPattern("missing :]");
        tests.push(posixClass(this.#text.slice(this.#pos, end).join("")));
        this.#pos = end + 2;
      } else if (this.#peek() === "[" || this.#takeAll("&&")) {
        // Java reads these as unions and intersections, but RE2 does not.
        throw new UnsupportedPattern("nested character class");
      } else {
        tests.push(this.#classItem());
      }
    }
    this.#pos++;
    const test: CharacterTest = (c) => tests.some((each) => each(c));
    const cased = this.#flags.ignoresCase ? ignoringCase(test) : test;
    return isNegated ? not(cased) : cased;
  }

  #classItem(): CharacterTest {
    const character = this.#next();
    const from = character === "\\" ? this.#classEscape() : (character.codePointAt(0) ?? 0);
    if (typeof from !== "number") return from;
    if (this.#peek() !== "-" || this.#text[this.#pos + 1] === "]") return (c) => c === from;
    this.#pos++;
    const last = this.#next();
    const to = last === "\\" ? this.#classEscape() : (last.codePointAt(0) ?? 0);
    if (typeof to !== "number" || to < from) throw new UnsupportedPattern("invalid character range");
    return (c) => c >= from && c <= to;
  }

  #classEscape(): number | CharacterTest {
    const character = this.#next();
    return this.#escapedCode(character) ?? this.#escapedTest(character);
  }

  /** Parses `\Q...\E` after the `\Q`. */
  #quoted(): PatternNode[] {
    const literals: PatternNode[] = [];
    while (this.#pos < this.#text.length && !this.#takeAll("\\E"))
      literals.push(this.#character(literal(this.#next())));
    return literals;
  }

  #character(test: CharacterTest): PatternNode {
    return { kind: "character", test: this.#flags.ignoresCase ? ignoringCase(test) : test };
  }

  #peek(): string | undefined {
    return this.#text[this.#pos];
  }

  #next(): string {
    const character = this.#text[this.#pos++];
    if (character === undefined) throw new UnsupportedPattern("unexpected end of pattern");
    return character;
  }

  #take(character: string): boolean {
    if (this.#peek() !== character) return false;
    this.#pos++;
    return true;
  }

  #takeAll(characters: string): boolean {
    if (this.#text.slice(this.#pos, this.#pos + characters.length).join("") !== characters) return false;
    this.#pos += characters.length;
    return true;
  }
}

function literal(character: string): CharacterTest {
  const code = character.codePointAt(0);
  return (c) => c === code;
}
