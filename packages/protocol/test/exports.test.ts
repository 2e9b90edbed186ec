import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import * as protocol from "../src/index.ts";
import * as websocket from "../src/websocket/index.ts";

it("exports exactly the values that the reference lists", () => {
  const page = readFileSync(new URL("../README.md", import.meta.url), "utf8");
  const listed = page.match(/(?<=^\|.*`)\w+(?=`)/gmu);
  expect(Object.keys({ ...protocol, ...websocket }).toSorted()).toEqual(listed?.toSorted());
});
