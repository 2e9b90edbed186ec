import { expect, it } from "vitest";
import { planWorker } from "../../../src/worker/worker-options.ts";
import { base } from "../../worker/worker-fixture.ts";

it.each([
  [{ circuitBreaker: "yes" }, "circuitBreaker must be a boolean or an object"],
  [{ circuitBreaker: { failureThreshold: 0 } }, "circuitBreaker.failureThreshold"],
  [{ maxCrashes: 1 }, "at least 2"],
  [{ maxCrashes: 3, deadLetter: false }, "maxCrashes must be false when deadLetter is false"],
  [{ maxCrashes: 3, topic: "non-persistent://public/default/t" }, "maxCrashes must be false for a non-persistent"],
  [{ shareWork: true, ordering: "key" }, "shareWork must be false unless"],
  [{ shareWork: true, topic: undefined, topicsPattern: "t.*" }, "shareWork must be false for a topic pattern"],
])("refuses %o", (options, message) => {
  expect(() => planWorker({ ...base, handler() {}, ...options } as never)).toThrow(message);
});
