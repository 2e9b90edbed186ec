import { InvalidValueError, type ValueIssue } from "@pulsewire/protocol/internal";

/** Runs a step on one half of a pair, and starts the paths of its issues with that half's name. */
export function inHalf<R>(name: "key" | "value", step: () => R): R {
  try {
    return step();
  } catch (error) {
    if (!(error instanceof InvalidValueError)) throw error;
    const inPart = ({ message, path }: ValueIssue): ValueIssue => ({ message, path: [name, ...path] });
    throw new InvalidValueError(error.message, error.firstIssues.map(inPart), () => error.issues.map(inPart));
  }
}
