import { expect, it } from "vitest";
import { urlEncoded } from "../../src/topic/url-encoded.ts";

it.each([
  ["s/ü x", "s%2F%C3%BC+x"],
  ["done!~'()*", "done%21%7E%27%28%29*"],
  ["a-b_c.d+%", "a-b_c.d%2B%25"],
])("encodes %s as Java does", (text, encoded) => {
  expect(urlEncoded(text)).toBe(encoded);
});
