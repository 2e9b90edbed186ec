import { expect, it } from "vitest";
import { fit, widthOf } from "../src/terminal/text.ts";

it.each([
  ["注文", 4],
  ["e\u0301", 1],
  ["👩‍💻", 2],
  ["\x1b[2J", 9],
])("counts the columns of %j, with its control characters as escapes", (text, width) => {
  expect(widthOf(text)).toBe(width);
});

it("shortens a text between two characters", () => {
  expect(fit("𠮷𠮷𠮷", 4)).toBe("𠮷…");
});
