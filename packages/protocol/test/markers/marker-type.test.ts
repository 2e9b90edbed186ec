import { expect, it } from "vitest";
import { isMarker } from "../../src/markers/marker-type.ts";

it("treats an entry as a marker exactly when markerType is set", () => {
  expect(isMarker({})).toBe(false);
  for (const markerType of [0, 10, 22, 99]) expect(isMarker({ markerType })).toBe(true);
});
