import { acquireShared, checkRequirements, isStrict, quickStart, type SharedPulsar } from "@pulsewire/apache-pulsar";
import { afterAll, beforeAll, describe, it } from "vitest";
import { findPrograms, startsItsOwnBroker } from "../../src/find-programs.ts";
import { expectCleanExit } from "../../src/run-program.ts";

const isExternal = Boolean(process.env["PULSAR_SERVICE_URL"]);
const { ok, problems } = await checkRequirements();
const reason = ok || isExternal || isStrict() ? undefined : problems.join("; ");

describe.skipIf(reason !== undefined)(`on Apache Pulsar${reason === undefined ? "" : ` (skipped: ${reason})`}`, () => {
  let pulsar: SharedPulsar;

  beforeAll(async () => {
    pulsar = await acquireShared(quickStart);
  });

  afterAll(async () => {
    await pulsar.close();
  });

  const programs = findPrograms().filter((program) => !startsItsOwnBroker(program));
  it.each(programs)("$document, line $line, exits successfully: $title", async (program) => {
    const { serviceUrl, adminUrl, webSocketUrl } = pulsar;
    await expectCleanExit(program, {
      PULSAR_SERVICE_URL: serviceUrl,
      PULSAR_ADMIN_URL: adminUrl,
      PULSAR_WEBSOCKET_URL: webSocketUrl,
    });
  });
});
