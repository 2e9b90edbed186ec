import { isWordCharacter } from "./character-classes.ts";
import { type Assertion, type CharacterTest, type PatternNode, UnsupportedPattern } from "./pattern-node.ts";

/** Limits the program size, which grows exponentially with nested counted repetitions. */
const MAX_STEPS = 5000;

type Step =
  | { readonly kind: "character"; readonly test: CharacterTest; next: number }
  | { readonly kind: "assertion"; readonly holds: Assertion; next: number }
  | { readonly kind: "fork"; next: number; other: number }
  | { readonly kind: "match" };

/**
 * A pattern compiled to an NFA. Matching tracks all states at once instead of backtracking, so it is linear in both the
 * input length and the program size.
 */
export class PatternProgram {
  readonly #steps: Step[] = [{ kind: "match" }];
  readonly #start: number;

  /** @throws UnsupportedPattern if the program would be too large */
  constructor(node: PatternNode) {
    this.#start = this.#compile(node, 0);
  }

  /** Whether the entire string matches. */
  matches(text: string): boolean {
    const characters = Array.from(text, (character) => character.codePointAt(0) ?? 0);
    let states = this.#reach([this.#start], characters, 0);
    for (let pos = 0; pos < characters.length && states.length > 0; pos++) {
      const character = characters[pos] ?? 0;
      const next: number[] = [];
      for (const state of states) {
        const step = this.#steps[state];
        if (step?.kind === "character" && step.test(character)) next.push(step.next);
      }
      states = this.#reach(next, characters, pos + 1);
    }
    return states.includes(0);
  }

  /** Returns the states reachable without consuming a character (the epsilon closure). */
  #reach(from: readonly number[], characters: readonly number[], pos: number): number[] {
    const reached = new Set<number>();
    const open = [...from];
    for (let state = open.pop(); state !== undefined; state = open.pop()) {
      if (reached.has(state)) continue;
      reached.add(state);
      const step = this.#steps[state];
      if (step?.kind === "fork") open.push(step.next, step.other);
      if (step?.kind === "assertion" && holdsAt(step.holds, characters, pos)) open.push(step.next);
    }
    return [...reached];
  }

  /** Compiles a node that continues at `next` and returns its first step. */
  #compile(node: PatternNode, next: number): number {
    switch (node.kind) {
      case "character":
        return this.#add({ kind: "character", test: node.test, next });
      case "assertion":
        return this.#add({ kind: "assertion", holds: node.holds, next });
      case "sequence":
        return node.nodes.reduceRight((after, each) => this.#compile(each, after), next);
      case "choice":
        return node.nodes
          .map((each) => this.#compile(each, next))
          .reduceRight((other, first) => this.#add({ kind: "fork", next: first, other }));
      case "repeat":
        return this.#compileRepeat(node.node, node.min, node.max, next);
    }
  }

  #compileRepeat(node: PatternNode, min: number, max: number, next: number): number {
    let start = next;
    if (max === Number.POSITIVE_INFINITY) {
      const loop = { kind: "fork" as const, next, other: next };
      start = this.#add(loop);
      loop.other = this.#compile(node, start);
    } else {
      for (let optional = min; optional < max; optional++) {
        start = this.#add({ kind: "fork", next: this.#compile(node, start), other: next });
      }
    }
    for (let needed = 0; needed < min; needed++) start = this.#compile(node, start);
    return start;
  }

  #add(step: Step): number {
    if (this.#steps.length >= MAX_STEPS) throw new UnsupportedPattern("the pattern is too large");
    return this.#steps.push(step) - 1;
  }
}

function holdsAt(assertion: Assertion, characters: readonly number[], pos: number): boolean {
  if (assertion === "start") return pos === 0;
  if (assertion === "end") return pos === characters.length;
  const isBoundary = isWordAt(characters, pos - 1) !== isWordAt(characters, pos);
  return isBoundary === (assertion === "word-boundary");
}

function isWordAt(characters: readonly number[], pos: number): boolean {
  const character = characters[pos];
  return character !== undefined && isWordCharacter(character);
}
