import { quickStart } from "@pulsewire/apache-pulsar";
import { describe, expect, it, type TestContext } from "vitest";
import { deploy, type Outcome } from "../../src/fleet/deploy.ts";
import type { StopSignal } from "../../src/fleet/instance.ts";
import { failuresOf, summarize } from "../../src/fleet/summary.ts";
import { EXAMPLES, skipped } from "./support.ts";

async function run(context: TestContext, signal: StopSignal, partitions: number): Promise<Outcome> {
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(`${new Date().toISOString()} ${line}`);
  context.onTestFailed(() => console.error(lines.join("\n")));
  const outcome = await deploy({ ...quickStart, signal, partitions, warmUpMs: 5000, steadyMs: 3000, log });
  console.log(summarize(outcome));
  return outcome;
}

function expectNewestValues({ tables }: Outcome): void {
  for (const { table, accepted, lost, stale } of tables) {
    expect.soft(accepted, `accepted ${table}`).toBeGreaterThan(0);
    expect.soft(lost.slice(0, EXAMPLES), `lost ${table}`).toEqual([]);
    expect.soft(stale.slice(0, EXAMPLES), `stale ${table}`).toEqual([]);
  }
}

describe.skipIf(skipped).each([
  ["default settings", 0],
  ["four automatic partitions", 4],
])(`replacing every process on Apache Pulsar with %s${skipped}`, (_settings, partitions) => {
  it("after SIGTERM, fails no call and leaves every key at its newest value", async (context) => {
    const outcome = await run(context, "SIGTERM", partitions);
    expectNewestValues(outcome);
    expect.soft(failuresOf(outcome.calls), "failed calls").toEqual([]);
    for (const { table, failures, repeats } of outcome.tables) {
      expect.soft(failures.slice(0, EXAMPLES), `failed handlers of ${table}`).toEqual([]);
      expect.soft(repeats, `repeated ${table}`).toBe(0);
    }
    for (const { instance, status } of outcome.exits) {
      // Nest raises the signal again once its shutdown hooks have run.
      expect.soft(status, `exit of ${instance}`).toBe(instance.startsWith("hybrid") ? "SIGTERM" : 0);
    }
  });

  it("after SIGKILL, loses no accepted event and serves all calls again", async (context) => {
    const outcome = await run(context, "SIGKILL", partitions);
    expectNewestValues(outcome);
    expect.soft(failuresOf(outcome.calls.filter(({ phase }) => phase === "after")), "failed calls").toEqual([]);
    // Without a repeat, the kills interrupted nothing and the test shows nothing.
    expect
      .soft(
        outcome.tables.some(({ repeats }) => repeats > 0),
        "interrupted work",
      )
      .toBe(true);
  });
});
