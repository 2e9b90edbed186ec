import { expect, it } from "vitest";
import { chooseVersion, isAtLeast, releaseLines } from "../../src/distribution/versions.ts";

it("prefers the option to the environment, and that to the default", () => {
  expect(chooseVersion("5.0.1", { PULSEWIRE_PULSAR_VERSION: "4.2.4" })).toBe("5.0.1");
  expect(chooseVersion(undefined, { PULSEWIRE_PULSAR_VERSION: "4.0.7" })).toBe("4.0.7");
  expect(chooseVersion(undefined, { PULSEWIRE_PULSAR_VERSION: "" })).toBe(chooseVersion("4.0"));
});

it.each(releaseLines)("pins a release of %s", (line) => {
  expect(chooseVersion(line).replace(/\.\d+$/u, "")).toBe(line);
});

it("rejects an unknown version and names its source", () => {
  expect(() => chooseVersion("5", {})).toThrow('version must be one of 4.0, 4.2, 5.0 or a release of one, was "5"');
  for (const version of ["4.1.0", "4.0.", "4.0.8/.."]) expect(() => chooseVersion(version, {})).toThrow(version);
  expect(() => chooseVersion(undefined, { PULSEWIRE_PULSAR_VERSION: "toString" })).toThrow("PULSEWIRE_PULSAR_VERSION");
});

it("ignores a version's suffix", () => {
  expect(isAtLeast("5.0.1-SNAPSHOT", "5.0.1")).toBe(true);
});
