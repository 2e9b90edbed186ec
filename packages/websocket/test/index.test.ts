import { expect, it } from "vitest";
import * as browser from "../src/index.browser.ts";
import * as node from "../src/index.ts";

it("exports the same names in browsers and Node", () => {
  expect(Object.keys(browser).toSorted()).toEqual(Object.keys(node).toSorted());
});
