// Matches JavaScript regular expressions without backtracking, by following all states of an automaton at once. RE2
// works the same way, but has no lookaheads, which topic patterns use to exclude names: `orders-(?!test).*`.

/** Counted repetitions make a large automaton from a short pattern. */
const MAX_STATES = 2000;

/** A state without a condition only branches. */
interface State {
  readonly next: State[];
  readonly expression?: RegExp;
  /** The number of characters that `expression` matches, which is 0 for an anchor or a word boundary. */
  readonly width?: number;
  readonly lookaround?: Lookaround;
  /** Marks the state as visited at a position. */
  visit: number;
}

interface Lookaround {
  readonly start: State;
  readonly isAhead: boolean;
  readonly isNegated: boolean;
}

export interface Automaton {
  readonly start: State;
  /** The number of states that it would have with one for each character. */
  readonly size: number;
}

/** Builds the states of a part of the pattern in front of `next`, and returns the first. */
type Part = (next: State, isBackward: boolean) => State;

const GROUP = String.raw`\((?:\?(?:<?[=!]|<[^>]+>|[ims-]*:))?`;
const CLASS = String.raw`\[(?:\\.|[^\\\]])*\]`;
const ESCAPE = String.raw`\\(?:[pPu]\{[^}]*\}|u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|u\w{4}|x\w\w|c\w|.)`;
const REPETITION = String.raw`(?:[*+?]|\{[\d,]+\})\??`;
const PLAIN = String.raw`[^\\^$*+?()[\]{}|]|\\\.`;
/** Plain characters share a state, so a list of names stays small. A repetition applies only to the last character. */
const TEXT = `(?:${PLAIN}){1,32}(?![*+?{])`;
const IS_TEXT = new RegExp(`^${TEXT}$`, "u");
const TOKEN = new RegExp([TEXT, GROUP, CLASS, ESCAPE, REPETITION, "."].join("|"), "gsu");

/**
 * @param source must be valid with `flags`, which must include `u`
 * @throws SyntaxError for a backreference, or a pattern that is too large
 */
export function compileAutomaton(source: string, flags: string): Automaton {
  const tokens = Array.from(source.match(TOKEN) ?? []).reverse();
  let states = 0;
  let size = 0;
  const state = (fields: Omit<State, "visit">): State => {
    size += fields.width || 1;
    if (++states > MAX_STATES) throw new SyntaxError(`it expands to more than ${MAX_STATES} states`);
    return { visit: 0, ...fields };
  };

  function alternatives(flags: string): Part {
    let parts: Part[] = [];
    const branches = [parts];
    for (let token = tokens.pop(); token !== undefined && token !== ")"; token = tokens.pop()) {
      if (token === "|") {
        parts = [];
        branches.push(parts);
      } else parts.push(repeated(token.startsWith("(") ? group(token, flags) : single(token, flags)));
    }
    return (next, isBackward) => {
      const prepend = (rest: State, part: Part): State => part(rest, isBackward);
      const join = (branch: Part[]): State =>
        isBackward ? branch.reduce(prepend, next) : branch.reduceRight(prepend, next);
      // An empty branch gets a state, so that it counts toward the limit.
      return state({ next: branches.map((branch) => (branch.length > 0 ? join(branch) : state({ next: [next] }))) });
    };
  }

  function group(opening: string, flags: string): Part {
    const [, added = "", removed = ""] = /^\(\?(\w*)-?(\w*):$/.exec(opening) ?? [];
    const body = alternatives([...new Set(flags + added)].filter((flag) => !removed.includes(flag)).join(""));
    if (!/[=!]$/.test(opening)) return body;
    const isAhead = !opening.includes("<");
    const isNegated = opening.endsWith("!");
    return (next) =>
      state({ next: [next], lookaround: { start: body(state({ next: [] }), isAhead), isAhead, isNegated } });
  }

  function single(token: string, flags: string): Part {
    if (/^\\[1-9k]/.test(token)) throw new SyntaxError("it has a backreference");
    const expression = new RegExp(token, `${flags}y`);
    const width = widthOf(token);
    return (next) => state({ next: [next], expression, width });
  }

  function repeated(part: Part): Part {
    const [token, symbol, from, to = from] = /^([*+?])|^\{(\d+)(?:,(\d*))?/.exec(tokens.at(-1) ?? "") ?? [];
    if (token === undefined) return part;
    tokens.pop();
    const min = symbol === "+" ? 1 : Number(from ?? 0);
    const max = symbol === "?" ? 1 : Number(to || Number.POSITIVE_INFINITY);
    return (next, isBackward) => {
      let first = state({ next: [next] });
      if (max === Number.POSITIVE_INFINITY) first.next.push(part(first, isBackward));
      else for (let count = min; count < max; count++) first = state({ next: [next, part(first, isBackward)] });
      for (let count = 0; count < min; count++) first = part(first, isBackward);
      return first;
    };
  }

  const start = alternatives(flags)(state({ next: [] }), false);
  return { start, size };
}

function widthOf(token: string): number {
  if (IS_TEXT.test(token)) return Array.from(token.replaceAll("\\", "")).length;
  return /^(?:[$^]|\\[bB])$/.test(token) ? 0 : 1;
}

let visits = 0;

/** Tests the whole text. Calls `onStep` at most once for each state and position. */
export function matchesAutomaton(automaton: Automaton, text: string, onStep: () => void): boolean {
  const offsets = [0];
  for (const character of text) offsets.push((offsets.at(-1) ?? 0) + character.length);
  const end = offsets.length - 1;
  const lookarounds = new Map<Lookaround, Uint8Array>();

  function test(expression: RegExp, at: number): boolean {
    expression.lastIndex = offsets[at] ?? text.length;
    return expression.test(text);
  }

  // One scan decides a lookaround for all positions. A lookahead scans backward, from wherever it may end.
  function holds(lookaround: Lookaround, at: number): boolean {
    const found = lookarounds.get(lookaround) ?? scan(lookaround.start, lookaround.isAhead, true);
    lookarounds.set(lookaround, found);
    return (found[at] === 1) !== lookaround.isNegated;
  }

  /** Marks the positions at which the last state is reached. */
  function scan(start: State, isBackward: boolean, startsAnywhere: boolean): Uint8Array {
    const found = new Uint8Array(end + 1);
    // The states to visit, by the number of characters read.
    const waiting = new Map([[0, [start]]]);
    for (let done = 0; done <= end && (startsAnywhere || waiting.size > 0); done++) {
      const at = isBackward ? end - done : done;
      const visit = ++visits;
      const active = waiting.get(done) ?? [];
      if (startsAnywhere) active.push(start);
      for (let state = active.pop(); state !== undefined; state = active.pop()) {
        if (state.visit === visit) continue;
        state.visit = visit;
        onStep();
        const { next, expression, width = 0, lookaround } = state;
        if (next.length === 0) found[at] = 1;
        if (done + width > end) continue;
        if (expression !== undefined && !test(expression, isBackward ? at - width : at)) continue;
        if (lookaround !== undefined && !holds(lookaround, at)) continue;
        const following = width === 0 ? active : waiting.get(done + width);
        if (following === undefined) waiting.set(done + width, [...next]);
        else for (const each of next) following.push(each);
      }
      waiting.delete(done);
    }
    return found;
  }

  return scan(automaton.start, false, false)[end] === 1;
}
