import { afterAll, beforeAll, expect, it } from "vitest";
import { FAULTS } from "../../src/planted-faults/faults.ts";
import { packageOf, WorkspaceCopy } from "../../src/planted-faults/workspace-copy.ts";

let copy: WorkspaceCopy;
/** Each check's result without a fault. */
const baselines = new Map<string, Promise<string | undefined>>();

beforeAll(async () => {
  copy = await WorkspaceCopy.create();
});
afterAll(() => copy?.remove());

for (const fault of FAULTS) {
  it(`catches: ${fault.name}`, async ({ annotate }) => {
    const key = `${packageOf(fault)} ${fault.caughtBy}`;
    if (!baselines.has(key)) baselines.set(key, copy.check(fault, { isPlanted: false }));
    expect(await baselines.get(key), `${fault.caughtBy} fails without the fault`).toBeUndefined();
    const failure = await copy.check(fault, { isPlanted: true });
    expect(failure, `the fault survives ${fault.caughtBy}`).toBeDefined();
    await annotate(String(failure).split("\n", 2).join(" ").slice(0, 200));
  });
}
