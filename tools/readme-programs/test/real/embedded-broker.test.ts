import { EmbeddedBroker } from "@pulsewire/broker";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { findPrograms, needsPulsar5, startsItsOwnBroker } from "../../src/find-programs.ts";
import { expectCleanExit } from "../../src/run-program.ts";

const programs = findPrograms();

it("finds programs in the READMEs and guides", () => {
  const documents = new Set(programs.map(({ document }) => document));
  for (const document of [
    "README.md",
    "packages/client/README.md",
    "packages/broker/README.md",
    "docs/testing.md",
    "docs/nestjs/module.md",
  ]) {
    expect(documents).toContain(document);
  }
});

it.each(programs)("$document, line $line, compiles: $title", ({ name }) => {
  expect(inject("compileErrors")[name]).toBeUndefined();
});

const ownBroker = programs.filter(startsItsOwnBroker);
it.each(ownBroker)("$document, line $line, exits successfully: $title", async (program) => {
  await expectCleanExit(program, {});
});

describe("on the embedded broker", () => {
  let broker: EmbeddedBroker;

  beforeAll(async () => {
    broker = await EmbeddedBroker.start();
  });

  afterAll(async () => {
    await broker.close();
  });

  const others = programs.filter((program) => !startsItsOwnBroker(program) && !needsPulsar5(program));
  it.each(others)("$document, line $line, exits successfully: $title", async (program) => {
    const { serviceUrl, webServiceUrl } = broker;
    await expectCleanExit(program, {
      PULSAR_SERVICE_URL: serviceUrl,
      PULSAR_ADMIN_URL: webServiceUrl,
      PULSAR_WEBSOCKET_URL: webServiceUrl.replace("http", "ws"),
    });
  });
});
