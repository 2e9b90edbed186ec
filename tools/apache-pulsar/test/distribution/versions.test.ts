import { expect, it } from "vitest";
import { chooseVersion, isAtLeast } from "../../src/distribution/versions.ts";

it("prefers the option to the environment, and that to the default", () => {
  expect(chooseVersion("5.0.1", { PULSEWIRE_PULSAR_VERSION: "4.2.4" })).toBe("5.0.1");
  expect(chooseVersion(undefined, { PULSEWIRE_PULSAR_VERSION: "4.2.4" })).toBe("4.2.4");
  expect(chooseVersion(undefined, { PULSEWIRE_PULSAR_VERSION: "" })).toBe("4.0.7");
});

it("rejects an unknown version and names its source", () => {
  expect(() => chooseVersion("5", {})).toThrow('version must be one of 4.0.7, 4.2.4, 5.0.1, was "5"');
  expect(() => chooseVersion(undefined, { PULSEWIRE_PULSAR_VERSION: "toString" })).toThrow("PULSEWIRE_PULSAR_VERSION");
});

it("ignores a version's suffix", () => {
  expect(isAtLeast("5.0.1-SNAPSHOT", "5.0.1")).toBe(true);
});
