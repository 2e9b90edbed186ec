import { EmbeddedBroker } from "@pulsewire/broker";
import { expect, inject, it } from "vitest";
import {
  type FoundProgram,
  findPrograms,
  findTutorialFiles,
  needsAnotherService,
  needsPulsar5,
  startsItsOwnBroker,
} from "../../src/find-programs.ts";
import { type BrokerUrls, expectSuccess } from "../../src/run-program.ts";
import { parseSteps } from "../../src/steps.ts";

const programs = findPrograms();
const withReleased = [...programs, ...inject("releasedPrograms")];

it("finds programs in the READMEs and guides", () => {
  const documents = new Set(programs.map(({ document }) => document));
  for (const document of ["README.md", "packages/client/README.md", "packages/broker/README.md", "docs/testing.md"]) {
    expect(documents).toContain(document);
  }
});

it.each(withReleased)("$document, line $line, compiles: $title", ({ name }) => {
  expect(inject("compileErrors")[name]).toBeUndefined();
});

const isRunnable = (program: FoundProgram): boolean => !(needsPulsar5(program) || needsAnotherService(program));
it.each(withReleased.filter(isRunnable))(
  "$document, line $line, runs on the embedded broker: $title",
  async (program) => {
    await using broker = await EmbeddedBroker.start();
    await expectSuccess(program, urlsOf(broker));
  },
);

it("runs the README's examples and then the tutorial on one broker", async () => {
  await using broker = await EmbeddedBroker.start();
  for (const example of programs.filter(({ document }) => document === "README.md")) {
    await expectSuccess(example, urlsOf(broker));
  }
  const run = (name: string, ...steps: string[]): Promise<void> => {
    const file = findTutorialFiles().find((each) => each.name === name) ?? expect.unreachable(`no ${name}.ts`);
    return expectSuccess({ ...file, steps: parseSteps(`<!-- test ${steps.join("\n")} -->`) }, urlsOf(broker));
  };
  // As in the tutorial, the worker subscribes before the first order has registered the schema.
  await run("worker", "prints waiting for orders", "stop");
  await run("api", 'POST /orders {"id":"A-1","cents":995}', "prints 202 {", "stop");
  await run("worker", "prints charged 995 cents for order A-1", "stop");
});

// A reader keeps one broker running, so two pages must not give one topic different schemas or partitions.
it("runs the examples of all pages on one broker", { tags: "long", timeout: 300_000 }, async () => {
  await using broker = await EmbeddedBroker.start();
  for (const program of programs.filter(isRunnable)) {
    if (!startsItsOwnBroker(program)) await expectSuccess(program, urlsOf(broker));
  }
});

function urlsOf({ serviceUrl, webServiceUrl: adminUrl }: EmbeddedBroker): BrokerUrls {
  return { serviceUrl, adminUrl, webSocketUrl: adminUrl.replace("http", "ws") };
}
