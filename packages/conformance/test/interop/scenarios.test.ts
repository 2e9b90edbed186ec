// @module-tag long
import { afterAll, beforeAll, inject } from "vitest";
import type { ScenarioState } from "../../src/interop/prepare-scenarios.ts";
import { ScenarioRun } from "../../src/interop/scenario-run.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

for (const state of inject("scenarios")) {
  const reason = state.kind === "missing" ? `the ${state.peer} client: ${state.reason}` : undefined;
  onEachBroker(
    `scenarios of the ${state.peer} client`,
    (behaviour, broker) => {
      const names = namesOf(state);
      let run: ScenarioRun | undefined;
      beforeAll(() => {
        if (state.kind === "ready") run = new ScenarioRun(state.program, broker, names);
      });
      afterAll(() => run?.close());
      for (const name of names) behaviour(name, async () => await run?.passed(name), 300_000);
    },
    { skipReason: reason },
  );
}

function namesOf(state: ScenarioState): readonly string[] {
  return state.kind === "ready" ? state.names : ["all scenarios"];
}
