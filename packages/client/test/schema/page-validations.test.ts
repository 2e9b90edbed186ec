import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";

it.each<[string, object, number]>([
  ["once if its JSON is unchanged", { id: 1 }, 1],
  ["again if it has a date", { id: 1, at: new Date(0) }, 2],
  ["again if it has lost a field", { id: 1, card: "4111" }, 2],
])("validates a page's value %s", (_name, value, expected) => {
  let runs = 0;
  const validator = z.object({ id: z.int().refine(() => ++runs > 0), at: z.date().optional() });
  defineTopic({ name: "t", validator }).stringify(value as never);
  expect(runs).toBe(expected);
});

it("prefers the branch of a union in which no fallback replaces a page's number", () => {
  const validator = z.union([
    z.object({ n: z.number().min(5).catch(5), at: z.string() }),
    z.object({ n: z.number(), at: z.date() }),
  ]);
  const value = { n: 1, at: new Date(0) };
  expect(defineTopic({ name: "t", validator }).parse(JSON.stringify(value))).toEqual(value);
});
