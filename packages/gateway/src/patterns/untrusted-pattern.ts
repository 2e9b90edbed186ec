import { setImmediate } from "node:timers/promises";
import { PATTERN_COMPILER, type PatternCompiler } from "@pulsewire/client/internal";
import { reasonOf } from "@pulsewire/protocol/internal";
import { RefusedError } from "../upgrade/refusal.ts";
import { type Automaton, compileAutomaton, matchesAutomaton } from "./automaton.ts";

/** Node's default limit for a request's URL and headers. */
const MAX_LENGTH = 16_384;
/** Groups, classes and escapes cost more to parse than plain text does. */
const MAX_SYNTAX = 2000;
/** Each `\p{…}` is slow to compile. */
const MAX_PROPERTIES = 20;
/** Enough for the largest automaton on a name of 255 characters. */
const MAX_STEPS_PER_NAME = 512_000;
const STEPS_PER_TURN = 20_000;

/** All patterns share this queue, so more sessions do not make a turn of the event loop longer. */
let lastTurn: Promise<void> = Promise.resolve();

/**
 * Returns consumer options for a caller's pattern, which must block neither this process nor the broker.
 *
 * The limits allow lookaheads, lookbehinds and a list of 400 UUIDs. Up to 32 plain characters in a row are one state of
 * the automaton, and `[a-z]{1,255}` has about 500. With a very costly pattern, topic names of more than 255 characters
 * are skipped and logged.
 */
export function untrustedPattern(topicsPattern: string): { readonly topicsPattern: string } {
  if (topicsPattern.length > MAX_LENGTH) throw unsupported(`it is longer than ${MAX_LENGTH} characters`);
  if ((topicsPattern.match(/[()[\]\\]/g)?.length ?? 0) > MAX_SYNTAX) {
    throw unsupported(`it has more than ${MAX_SYNTAX} brackets and backslashes`);
  }
  if ((topicsPattern.match(/\\p/gi)?.length ?? 0) > MAX_PROPERTIES) {
    throw unsupported(`it has more than ${MAX_PROPERTIES} \\p classes`);
  }
  const options = { topicsPattern, [PATTERN_COMPILER]: compile };
  return options;
}

const compile: PatternCompiler = (source, flags) => {
  // An idle session must not hold a large automaton.
  let cached: WeakRef<Automaton> | undefined;
  const automaton = (): Automaton => {
    const compiled = cached?.deref() ?? compileOrRefuse(source, flags);
    cached = new WeakRef(compiled);
    return compiled;
  };
  let steps = STEPS_PER_TURN;
  return {
    isSafeForBroker: automaton().size <= 100 && backtracksLittle(source),
    test: (name) => {
      steps += name.length;
      const limit = steps + MAX_STEPS_PER_NAME;
      return matchesAutomaton(automaton(), name, () => {
        if (++steps > limit) throw new RangeError("the name is too long for this topicsPattern");
      });
    },
    waitForTurn: () => {
      if (steps < STEPS_PER_TURN) return undefined;
      steps = 0;
      lastTurn = lastTurn.then(() => setImmediate());
      return lastTurn;
    },
  };
};

/** Apache Pulsar may use Java's engine, which backtracks. Allows up to three repetitions, and none of a group. */
function backtracksLittle(source: string): boolean {
  const count = (expression: RegExp): number => source.match(expression)?.length ?? 0;
  return count(/\)[*+{]/g) === 0 && 6 * count(/[*+,]/g) + count(/\?|\|/g) <= 20;
}

function compileOrRefuse(source: string, flags: string): Automaton {
  try {
    return compileAutomaton(source, flags);
  } catch (error) {
    throw unsupported(reasonOf(error));
  }
}

function unsupported(why: string): RefusedError {
  return new RefusedError({ status: 400, reason: `topicsPattern is not supported: ${why}` });
}
