// @module-tag long
import { fork } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { defaultSettings } from "@pulsewire/apache-pulsar";
import { expect } from "vitest";
import { stopsBroker } from "../../src/requests/scenario.ts";
import { scenariosOf } from "../../src/requests/seeds.ts";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";

const program = new URL("../../src/requests/real-time.ts", import.meta.url);
const sample = scenariosOf(process.env["PULSEWIRE_REQUEST_SEEDS"] ?? "0-59");

for (const isEnabled of [false, true]) {
  const scenarios = sample.filter(({ batchIndexAckEnabled }) => batchIndexAckEnabled === isEnabled);
  // A scenario that stops the broker must run alone, so the sample has only one.
  const seeds = scenarios
    .filter((each) => !stopsBroker(each) || each === scenarios.find(stopsBroker))
    .map(({ seed }) => seed);
  if (seeds.length === 0) continue;
  const title = `seeded requests ${isEnabled ? "with" : "without"} batch index acknowledgement`;
  const config = { ...defaultSettings, acknowledgmentAtBatchIndexLevelEnabled: isEnabled };
  onOwnBroker(title, { only: "apache-pulsar", config }, (behaviour) => {
    behaviour(
      "keep their guarantees with old and new callers and services",
      async ({ broker, signal }) => {
        const child = fork(program, [broker.serviceUrl, broker.adminUrl, seeds.join()], {
          execArgv: ["--no-warnings", "--import=tsx"],
          stdio: ["ignore", "pipe", "inherit", "ipc"],
          signal,
        });
        const restart = async (kill: boolean): Promise<void> => {
          await (kill ? broker.kill() : broker.stop());
          await broker.start();
          child.send("restarted");
        };
        child.on("message", ({ kill }: { readonly kill: boolean }) => void restart(kill));
        const [output, [code]] = await Promise.all([child.stdout && text(child.stdout), once(child, "exit")]);
        expect(code, String(output)).toBe(0);
        expect(output).toContain(`${seeds.length} seeds passed`);
      },
      1_200_000,
    );
  });
}
