// @module-tag long-on-pulsar
// Tests each listed situation and each cell of the probe table. The expected answers come from the page itself.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { isOperatorFault } from "@pulsewire/client/internal";
import { assert, expect } from "vitest";
import { onOwnBroker } from "../../../src/suite/on-each-broker.ts";
import { WAIT } from "../readiness-kit.ts";
import { INSTANCES, type Instance } from "./instances.ts";
import { ONLY_FOR, SITUATIONS } from "./situations.ts";
import { createStage } from "./stage.ts";

const page = readFileSync(new URL("../../../../../docs/deploys.md", import.meta.url), "utf8");

/** Returns the lines of the list or table after a sentence, without links. */
const linesAfter = (sentence: string): string[] =>
  (page.split(`${sentence}\n\n`)[1]?.split("\n\n")[0] ?? "").replace(/\[|\]\(.*?\)/gu, "").split("\n");

const [headings = [], , ...differing] = linesAfter("Services differ in these situations:").map((line) =>
  line.split(/ ?\| ?/u).slice(1, -1),
);
const columns = headings.slice(1).map((heading) => heading.split(" ")[0] ?? "");
const listed = (sentence: string, answer: string): string[][] =>
  linesAfter(sentence)
    .map((line) => line.slice("- ".length))
    .map((row) => [row, ...columns.map((column) => ((ONLY_FOR[row] ?? columns).includes(column) ? answer : ""))]);
const rows = [...listed("is not ready if:", "not ready"), ...listed("stays ready if:", "ready"), ...differing];
assert.sameMembers(columns, Object.keys(INSTANCES));
assert.sameMembers(
  rows.map(([row]) => row),
  Object.keys(SITUATIONS),
);

/** One answer could come from before the instance has noticed a change, or has finished its checks. */
async function answersOf(instance: Instance): Promise<string> {
  const answers = new Set<string>();
  for (let probe = 0; probe < 4; probe++)
    answers.add(await sleep(25, (await instance.isReady()) ? "ready" : "not ready"));
  return [...answers].join(", then ");
}

onOwnBroker("the probe table", { auth: true, authorization: true }, (behaviour) => {
  const cells = rows.flatMap(([row = "", ...answers]) =>
    answers.map((answer, index) => ({ row, answer, column: columns[index] ?? "" })),
  );
  for (const { row, column, answer } of cells.filter((cell) => cell.answer !== "")) {
    for (const [name, { before, later, repair }] of Object.entries(SITUATIONS[row] ?? {})) {
      behaviour(`${column} with ${name}: ${answer}`, async (context) => {
        const [start, allowed] = [INSTANCES[column], answer.split(", or ")];
        assert(start);
        const stage = await createStage(context);
        const checkAtEnd = await before?.(stage);
        const instance = await start(stage, stage.client).catch((error: unknown) => {
          if (!isOperatorFault(error) || !allowed.includes("the start fails")) throw error;
        });
        if (instance === undefined) return;
        const until = (isReady: boolean) => expect.poll(() => instance.isReady(), WAIT).toBe(isReady);
        if (later !== undefined || answer === "ready") await until(true);
        if (later !== undefined) {
          await instance.use?.();
          await later(stage, instance);
          if (answer !== "ready") await until(false);
        }
        expect(allowed).toContain(await answersOf(instance));
        await repair?.(stage);
        if (repair !== undefined) await until(true);
        if (typeof checkAtEnd === "function") await checkAtEnd();
      });
    }
  }
});
