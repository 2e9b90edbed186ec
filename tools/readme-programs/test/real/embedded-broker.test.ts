import { EmbeddedBroker } from "@pulsewire/broker";
import { expect, inject, it } from "vitest";
import { findPrograms, needsPulsar5 } from "../../src/find-programs.ts";
import { expectSuccess } from "../../src/run-program.ts";

const programs = findPrograms();

it("finds programs in the READMEs and guides", () => {
  const documents = new Set(programs.map(({ document }) => document));
  for (const document of ["README.md", "packages/client/README.md", "packages/broker/README.md", "docs/testing.md"]) {
    expect(documents).toContain(document);
  }
});

it.each(programs)("$document, line $line, compiles: $title", ({ name }) => {
  expect(inject("compileErrors")[name]).toBeUndefined();
});

const runnable = programs.filter((program) => !needsPulsar5(program));
it.each(runnable)("$document, line $line, runs on the embedded broker: $title", async (program) => {
  await using broker = await EmbeddedBroker.start();
  const { serviceUrl, webServiceUrl: adminUrl } = broker;
  await expectSuccess(program, { serviceUrl, adminUrl, webSocketUrl: adminUrl.replace("http", "ws") });
});
