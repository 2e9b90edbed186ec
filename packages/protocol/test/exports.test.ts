import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import * as protocol from "../src/index.ts";
import * as websocket from "../src/websocket/index.ts";

it("exports exactly the values that the README lists", () => {
  const page = readFileSync(new URL("../README.md", import.meta.url), "utf8");
  const [section = ""] = /^## Exports$.*?^## /msu.exec(page) ?? [];
  const listed = section.match(/(?<=^\|.*`)\w+(?=`)/gmu);
  expect(Object.keys({ ...protocol, ...websocket }).toSorted()).toEqual(listed?.toSorted());
});
