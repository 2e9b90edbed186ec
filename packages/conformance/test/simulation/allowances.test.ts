import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { checkLink } from "../../../../tools/readme-programs/src/markdown-links.ts";
import { ALLOWANCES } from "../../src/model/allowances.ts";
import { Grants, Ledger } from "../../src/model/ledger.ts";
import { Tally } from "../../src/model/tally.ts";

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

it("links each allowance to a heading in the docs", () => {
  const problems = Object.entries(ALLOWANCES).flatMap(([name, { doc }]) => {
    const problem = checkLink({ line: 1, target: doc }, pathOf("../../../../docs/README.md"));
    return problem === undefined ? [] : `${name}: ${problem}`;
  });
  expect(problems).toEqual([]);
});

it("has an example for each allowance that fails without it", { timeout: 300_000 }, async () => {
  const script = pathOf("../../src/simulation/prove-allowances.ts");
  const { stderr } = await promisify(execFile)(process.execPath, ["--import", "tsx", script]);
  expect(stderr).toMatch(/\b([1-9]\d+) of \1 allowances are needed/);
});

it("counts each message once, and an allowance as needed only if no other applies", () => {
  const ledger = new Ledger();
  const [unused, alone, both] = [0, 1, 2].map((n) => new Grants(ledger, { n }));
  for (const grants of [unused, alone, both, both]) grants?.add({ redeliveryRequested: true, brokerRestart: false });
  unused?.passes(true);
  alone?.passes(false);
  both?.passes(false, { batchReturnsWhole: true });
  const tally = new Tally();
  tally.add(ledger);
  expect(tally.toString().replaceAll(/ +/g, " ").split("\n")).toEqual([
    "allowance granted used needed",
    "redeliveryRequested 3 2 1 repeat",
    "batchReturnsWhole 1 1 0 repeat",
  ]);
});
