import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { REPOSITORY, sourceWith } from "../../src/planted-faults/fault.ts";
import { FAULTS } from "../../src/planted-faults/faults.ts";

for (const fault of FAULTS) {
  it(`can plant: ${fault.name}`, () => {
    expect(() => sourceWith(fault)).not.toThrow();
    const { caughtBy } = fault;
    expect(caughtBy === "simulation" || existsSync(join(REPOSITORY, "packages", caughtBy)), caughtBy).toBe(true);
  });
}
