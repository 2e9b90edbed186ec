import { afterAll, describe, expect, it } from "vitest";
import { DISRUPTIONS } from "../../src/receiving/disruptions.ts";
import { limitsOf, rowsOf, runDisruption } from "../../src/receiving/runner.ts";
import { Servers } from "../../src/receiving/servers.ts";
import { groupFixture, onEachAdapter } from "../../src/suite/on-each-broker.ts";

onEachAdapter("receiving", (adapter) => {
  const servers = new Servers(adapter);
  afterAll(() => servers.close());

  for (const disruption of DISRUPTIONS.filter(({ only = adapter.name }) => only === adapter.name)) {
    describe(`after ${disruption.name}`, { tags: disruption.gate?.includes(adapter.name) ? [] : ["long"] }, () => {
      const rows = rowsOf(disruption);
      const results = groupFixture(
        () => runDisruption(servers, disruption, rows),
        async () => {},
      );

      for (const row of rows) {
        const limits = limitsOf(row, disruption).map(({ doc }) => ` (limit: docs/${doc})`);
        it(`${row.name} continues${limits.join("")}`, () => {
          const { problems, details } = results().get(row) ?? expect.fail("the cell has no result");
          if (problems.length > 0) expect.fail(`${problems.join("; ")}\n\n${details}`);
        });
      }
    });
  }
});
