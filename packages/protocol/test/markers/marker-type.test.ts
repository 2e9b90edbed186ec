import { expect, it } from "vitest";
import { isMarker, isTransactionMarker, MarkerType } from "../../src/markers/marker-type.ts";

it("treats an entry as a marker exactly when markerType is set", () => {
  expect(isMarker({})).toBe(false);
  for (const markerType of [0, 10, 22, 99]) expect(isMarker({ markerType })).toBe(true);
});

it("distinguishes transaction markers from replicated subscription markers", () => {
  const found = Object.entries(MarkerType).filter(([, markerType]) => isTransactionMarker({ markerType }));
  expect(found.map(([name]) => name)).toEqual(["TXN_COMMITTING", "TXN_COMMIT", "TXN_ABORT"]);
  expect(isTransactionMarker({})).toBe(false);
});
