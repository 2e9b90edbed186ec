import { expect, it, vi } from "vitest";
import { DONE, type Failure } from "../../src/handling/calls/outcome.ts";
import { RuleSet } from "../../src/handling/rule-set.ts";

const subject = {} as never;
const failure: Failure = { kind: "failed", reason: "not now" };

it.each([
  ["mayTake", true, false],
  ["givesUpOn", false, true],
  ["screen", undefined, DONE],
  ["keeps", false, true],
  ["mayStart", true, false],
  ["judge", undefined, { ...failure, isExcused: true }],
] as const)("asks %s in order, and stops at the first objection", (question, consent, objection) => {
  const answers = [consent, objection, consent].map((answer) => vi.fn(() => answer));
  const rules = new RuleSet([{}, ...answers.map((answer) => ({ [question]: answer }))]);
  expect(rules[question](subject, failure)).toBe(objection);
  expect(answers.map(({ mock }) => mock.calls.length)).toEqual([1, 1, 0]);
});

it("offers a job that is handed back only to the later rules", () => {
  const [first, second] = [{ keeps: () => true }, { keeps: () => true }];
  const rules = new RuleSet([first, second]);
  expect([rules.after(first).keeps(subject), rules.after(second).keeps(subject)]).toEqual([true, false]);
});
