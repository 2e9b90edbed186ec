import { expect, it } from "vitest";
import { tiers, versionSteps } from "../test-runner/tiers.mjs";

it("gives each tier and step its own name, so that --only can choose it", () => {
  const steps = [...Object.values(tiers).flat(), ...versionSteps];
  const names = [...Object.keys(tiers), ...steps.map(({ name }) => name)];
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});
