import { expect, it } from "vitest";
import { readCredentials } from "../../src/clients/credentials.ts";

it.each([
  ["prefers the header", "Bearer a", "token=b", "Bearer a"],
  ["prefers even an empty header", "", "token=b", ""],
  ["falls back to the token parameter", undefined, "token=b", "Bearer b"],
  ["accepts a Bearer prefix in the token parameter", undefined, "token=Bearer%20b", "Bearer b"],
  ["ignores an empty token", undefined, "token=", undefined],
  ["returns no credentials when none are sent", undefined, "", undefined],
])("%s", (_, authorization, query, expected) => {
  const headers = authorization === undefined ? {} : { authorization };
  expect(readCredentials(headers, new URLSearchParams(query))).toEqual({ authorization: expected });
});
