import { describe, inject, it } from "vitest";
import { BROKER_TESTS, CHANCE_TESTS, LONE_TESTS } from "../../src/broker-tests.ts";
import { runToEnd } from "../../src/run-to-end.ts";

const suite = inject("suite");
const TEST_TIMEOUT_SECONDS = 120;
/**
 * With three keys and two consumers, at least one run in four sends all keys to one consumer. Eight in a row is very
 * unlikely.
 */
const CHANCE_RETRIES = 7;

if (suite.kind === "missing") {
  it.skip(`the Go client's suite (skipped: ${suite.reason})`, () => undefined);
} else {
  const { file, folder } = suite.program;
  const define = (name: string): void => {
    const options = { retry: CHANCE_TESTS.has(name) ? CHANCE_RETRIES : 0, timeout: (TEST_TIMEOUT_SECONDS + 10) * 1000 };
    it(name, options, async ({ signal }) => {
      const args = ["-test.run", `^${name}$`, "-test.v", `-test.timeout=${TEST_TIMEOUT_SECONDS}s`];
      await runToEnd(file, args, folder, signal);
    });
  };
  describe.concurrent("the Go client's own test", () => {
    for (const name of BROKER_TESTS) if (!LONE_TESTS.has(name)) define(name);
  });
  describe("the Go client's own test, alone,", () => {
    for (const name of LONE_TESTS) define(name);
  });
}
