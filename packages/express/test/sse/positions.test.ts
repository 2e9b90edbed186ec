import { MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import { PartitionKeys } from "../../src/sse/partition-keys.ts";
import { Positions } from "../../src/sse/positions.ts";

const base = "persistent://public/default/t";
const topic = `${base}-partition-1`;
const keys = new PartitionKeys([base]);
const at = (ledgerId: number, entryId: number, batchIndex = -1) => ({
  topic,
  messageId: MessageId.of({ ledgerId, entryId, batchIndex }),
});

it("round-trips through its string form", () => {
  const text = "0.12.5.-1_1.e_2.t1700000000000_3.9223372036854775807.0.3";
  expect(Positions.parse(text, keys).toString()).toBe(text);
});

it("advances past each message once", () => {
  const positions = Positions.parse("1.5.7.1", keys);
  const passes = [at(5, 7, 1), at(5, 6), at(4, 9), at(5, 7, 2), at(5, 7, 2), at(5, 8), at(6, 0)].map((message) =>
    positions.advance(message),
  );
  expect(passes).toEqual([false, false, false, true, false, true, true]);
  expect(positions.toString()).toBe("1.6.0.-1");
});

it("treats a position without a batch index as the end of the batch", () => {
  expect(Positions.parse("1.5.7.-1", keys).advance(at(5, 7, 3))).toBe(false);
});

it.each(["", "x", "0.e_", "0.1.2", "-1.e", "0.99999999999999999999.1.-1", Array(300).fill("0.e").join("_")])(
  "rejects %j",
  (text) => {
    expect(() => Positions.parse(text, keys)).toThrow(expect.objectContaining({ status: 400 }));
  },
);

it("tracks topics separately and ignores those outside the stream", () => {
  const other = "persistent://public/default/other";
  const both = Positions.none(new PartitionKeys([base, other]));
  both.goToEarliest([other, topic]);
  both.advance(at(5, 7));
  const text = both.toString();
  expect(text).toMatch(/^[\da-f]{10}~0\.e_[\da-f]{10}~1\.5\.7\.-1$/);
  expect(Positions.parse(text, new PartitionKeys([other, base])).toString()).toBe(text);
  const alone = Positions.parse(text, keys);
  expect([alone.toString(), alone.has(base)]).toEqual(["1.5.7.-1", true]);
  const wider = Positions.parse(text, new PartitionKeys([base, other, `${base}2`]));
  expect([wider.has(other), wider.has(`${base}2`)]).toEqual([true, false]);
});
