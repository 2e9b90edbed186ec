// @module-tag apache-pulsar
import {
  acquireShared,
  checkRequirements,
  chooseVersion,
  isAtLeast,
  isStrict,
  quickStart,
  type SharedPulsar,
} from "@pulsewire/apache-pulsar";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { deleteScalableTopics, deleteTopics, listTopics } from "../../src/delete-topics.ts";
import {
  type FoundProgram,
  findPrograms,
  needsAnotherService,
  needsPulsar5,
  startsItsOwnBroker,
} from "../../src/find-programs.ts";
import { expectSuccess } from "../../src/run-program.ts";

const isExternal = Boolean(process.env["PULSAR_SERVICE_URL"]);
const all = [...findPrograms(), ...inject("releasedPrograms")].filter(
  (program) => !(startsItsOwnBroker(program) || needsAnotherService(program)),
);

await runOn(
  chooseVersion(),
  all.filter((program) => !needsPulsar5(program)),
);
await runOn(chooseVersion("5.0"), all.filter(needsPulsar5));

async function runOn(version: string, programs: readonly FoundProgram[]): Promise<void> {
  if (programs.length === 0) return;
  const { ok, problems } = await checkRequirements({ version });
  const isSkipped = !(ok || isExternal || isStrict());
  const broker = isExternal ? "the external broker" : `Apache Pulsar ${version}`;

  describe.skipIf(isSkipped)(`on ${broker}${isSkipped ? ` (skipped: ${problems.join("; ")})` : ""}`, () => {
    let pulsar: SharedPulsar;
    let isPulsar5: boolean;

    beforeAll(async () => {
      pulsar = await acquireShared({ ...quickStart, version });
      isPulsar5 = isAtLeast(await pulsar.admin.brokers.getVersion(), "5.0");
      const partitioned = await pulsar.admin.topics.getPartitionedTopicList("public/default");
      const topics = [...partitioned, ...(await listTopics(pulsar.admin))];
      expect(topics, "these tests delete every topic in public/default, so it must be empty").toEqual([]);
    });

    afterAll(async () => {
      await pulsar.close();
    });

    it.for(programs)("$document, line $line, runs: $title", async (program, { skip }) => {
      skip(needsPulsar5(program) && !isPulsar5, "needs Apache Pulsar 5");
      try {
        await expectSuccess(program, pulsar);
      } finally {
        await (needsPulsar5(program) ? deleteScalableTopics : deleteTopics)(pulsar.admin);
      }
    });
  });
}
