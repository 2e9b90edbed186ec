import { expect, it } from "vitest";
import { toSavedState } from "../../src/instance/saved-state.ts";

it("survives a round trip through JSON", () => {
  const keys = { certFile: "c", keyFile: "k" };
  const saved = {
    ports: { binary: 1 },
    tokenSecret: "c2VjcmV0",
    tls: { caFile: "ca", server: keys, clients: { admin: keys } },
  };
  expect(toSavedState(JSON.parse(JSON.stringify(saved)))).toEqual(saved);
});

it.each([undefined, null, 1, [], {}, { ports: 1 }])("returns undefined for %j", (json) => {
  expect(toSavedState(json)).toBeUndefined();
});

it("drops invalid fields", () => {
  expect(toSavedState({ ports: { a: 1, b: "2" }, tokenSecret: 3, tls: { caFile: "ca" } })).toEqual({
    ports: { a: 1 },
    tokenSecret: undefined,
    tls: undefined,
  });
});
