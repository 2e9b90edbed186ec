import { MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import { toFloor } from "../src/readers/floor-id.ts";
import { continuesAt, hasPassed } from "../src/readers/read-positions.ts";

const id = (entry: number, batchIndex = -1, batchSize = 0): MessageId =>
  new MessageId(5, entry, -1, batchIndex, batchSize);

it.each([
  ["an earlier entry", id(2), id(1, 2, 3), true],
  ["a later entry", id(2), id(3), false],
  ["a message of the position's whole entry", id(2), id(2, 2, 3), true],
  ["the rest of a batch", id(2, 1, 3), id(2, 2, 3), false],
  ["the last message of a batch, from its id without a size", id(2, 2), id(2, 2, 3), true],
  ["a whole entry, from inside its batch", id(2, 1, 3), id(2), false],
  ["a message before a floor", toFloor(id(2)), id(1), false],
])("tells whether a position has passed %s", (_, position, message, expected) => {
  expect(hasPassed(position, message)).toBe(expected);
});

it("continues at an empty partition only if the session cannot care about what was deleted", () => {
  const floor = toFloor(id(9));
  expect([id(3), id(9), undefined].map((position) => continuesAt(floor, position, true))).toEqual([false, true, false]);
  expect(continuesAt(floor, id(3), false)).toBe(true);
});
