// @module-tag long-on-pulsar
import { expect } from "vitest";
import { SUITES, type Suite } from "../../src/definition-changes/changes.ts";
import { Deploy } from "../../src/definition-changes/deploy.ts";
import { hashOf, type RecordedChange, recordedChanges } from "../../src/definition-changes/last-release.ts";
import { chooseChanges } from "../../src/definition-changes/sample.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const IN_THE_GATE: readonly Suite[] = ["a new field in each form", "generated changes"];
/** The number of changes that a long test checks by default. */
const SAMPLE_SIZE = 40;
const TIMEOUT_MS = 900_000;

const current = (all: RecordedChange[]) => all.map((each) => ({ ...each, definition: undefined }));
const released = (all: RecordedChange[]) => all.filter(({ definition }) => definition !== undefined);
const releasedVersions = (all: RecordedChange[]) => [
  ...new Map(released(all).map((each) => [hashOf(each.change[0]), each])).values(),
];

const checks = [
  ["starts a compatible change and refuses an incompatible one", "checkChange", current],
  ["judges a change on a topic that the last release registered", "checkChange", released],
  ["upgrades from the last release with the same validator", "checkUpgrade", releasedVersions],
  ["rolls back to the last release with the same validator", "checkRollback", releasedVersions],
] as const;

for (const suite of Object.keys(SUITES) as Suite[]) {
  onEachBroker(`definition changes: ${suite}`, (behaviour) => {
    for (const [title, check, select] of checks) {
      const isInGate = IN_THE_GATE.includes(suite) && select === current;
      behaviour(
        title,
        async ({ connect, admin, namespace, signal }) => {
          const client = connect();
          const queue = chooseChanges(select(recordedChanges(suite)), isInGate ? Infinity : SAMPLE_SIZE).values();
          const failures: string[] = [];
          const work = async (): Promise<void> => {
            for (const each of queue) {
              signal.throwIfAborted();
              const topic = `persistent://${namespace}/change-${each.index}`;
              const deploy = new Deploy(client, admin, topic);
              await deploy[check](each).catch((error: Error) => {
                const sources = each.change.map(({ library, source }) => `${library}: ${source}`);
                const used = check === "checkChange" ? sources : sources.slice(0, 1);
                failures.push([`PULSEWIRE_CHANGES=${each.index} ${error.message}`, ...used].join("\n  "));
              });
              await deploy.close();
              // Thousands of loaded topics would fill the shared broker's heap.
              await admin.topics.delete(topic, { force: true }).catch(() => {});
            }
          };
          await Promise.all(Array.from({ length: 4 }, work));
          const shortestFirst = failures.sort((a, b) => a.length - b.length);
          expect(failures.length, `\n${shortestFirst.join("\n")}\n`).toBe(0);
        },
        TIMEOUT_MS,
        isInGate ? [] : ["long"],
      );
    }
  });
}
