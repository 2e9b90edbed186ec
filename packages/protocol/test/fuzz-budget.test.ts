import fc from "fast-check";
import { expect, it } from "vitest";
import { fuzzBudget } from "./fuzz-budget.ts";

it("runs a property on some inputs, even if no time is left", async () => {
  let runs = 0;
  fc.assert(
    fc.property(fc.nat(), () => ++runs > 0),
    fuzzBudget(0),
  );
  await fc.assert(
    fc.asyncProperty(fc.nat(), async () => ++runs > 0),
    fuzzBudget(0),
  );
  expect(runs).toBe(20);
});

it("reports a failure, even if no time is left to shrink it", () => {
  let runs = 0;
  const failsLast = fc.property(fc.nat(), () => ++runs < 10);
  expect(() => fc.assert(failsLast, fuzzBudget(0))).toThrow("Property failed after 10 tests");
});
