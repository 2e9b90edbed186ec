import {
  acquireShared,
  checkRequirements,
  chooseVersion,
  isAtLeast,
  isStrict,
  quickStart,
  type SharedPulsar,
} from "@pulsewire/apache-pulsar";
import { afterAll, beforeAll, describe, it } from "vitest";
import { type FoundProgram, findPrograms, needsPulsar5, startsItsOwnBroker } from "../../src/find-programs.ts";
import { expectCleanExit } from "../../src/run-program.ts";

const isExternal = Boolean(process.env["PULSAR_SERVICE_URL"]);
const all = findPrograms().filter((program) => !startsItsOwnBroker(program));

await runOn(
  chooseVersion(),
  all.filter((program) => !needsPulsar5(program)),
);
await runOn("5.0.1", all.filter(needsPulsar5));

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
    });

    afterAll(async () => {
      await pulsar.close();
    });

    it.for(programs)("$document, line $line, exits successfully: $title", async (program, { skip }) => {
      skip(needsPulsar5(program) && !isPulsar5, "needs Apache Pulsar 5");
      const { serviceUrl, adminUrl, webSocketUrl } = pulsar;
      await expectCleanExit(program, {
        PULSAR_SERVICE_URL: serviceUrl,
        PULSAR_ADMIN_URL: adminUrl,
        PULSAR_WEBSOCKET_URL: webSocketUrl,
      });
    });
  });
}
